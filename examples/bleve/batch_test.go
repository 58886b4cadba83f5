package bleve

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/blevesearch/bleve/v2"
)

// TestClosedSegment shows found/closed-segment.scenario without ijongo. It fails once the bug is fixed.
func TestClosedSegment(t *testing.T) {
	if p := searchAfterBatch(t, false); p != nil {
		t.Errorf("after a batch that succeeds: %v", p)
	}
	if p := searchAfterBatch(t, true); !strings.Contains(fmt.Sprint(p), "assignment to entry in nil map") {
		t.Errorf("after a batch that fails: got %v, want a panic", p)
	}
}

// searchAfterBatch indexes a document, and returns the panic of a search.
func searchAfterBatch(t *testing.T, fail bool) (panicked any) {
	dir := filepath.Join(t.TempDir(), "index")
	index, err := bleve.New(dir, bleve.NewIndexMapping())
	must(t, err)
	defer func() { must(t, index.Close()) }()
	if fail { // no segment can be written, as on a full disk
		must(t, os.Rename(dir, dir+".moved"))
	}
	if err := index.Index("id", map[string]string{"kind": "member"}); (err != nil) != fail {
		t.Fatalf("Index returns %v", err)
	}
	defer func() { panicked = recover() }()
	_, err = index.Search(bleve.NewSearchRequest(bleve.NewTermQuery("member")))
	must(t, err)
	return nil
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
