package shard

import (
	"bytes"
	"compress/gzip"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/fleet/bucket/buckettest"
)

var testTarget = Target{"example.com/m", "FuzzX"}

const (
	testHeader = `"Format":2,"Package":"example.com/m","Target":"FuzzX"`
	testState  = testHeader + `,"Index":1,"Count":2,"Phase":"ended"`
)

// putText stores text as an object of shard 1.
func putText(t *testing.T, b *buckettest.Memory, k kind, text string) string {
	var data bytes.Buffer
	w := gzip.NewWriter(&data)
	w.Write([]byte(text))
	w.Close()
	key := keyOf(1, k, 1, data.Bytes())
	if err := b.Put(t.Context(), key, data.Bytes()); err != nil {
		t.Fatal(err)
	}
	return key
}

func TestBadObjects(t *testing.T) {
	ownFile := `"Files":{"Key":"shards/0001/files/0000000000001-0123456789abcdef.json.gz"}`
	for _, c := range []struct {
		kind       kind
		text, want string
	}{
		{stateKind, `{"Format":3,"Index":"one"}`, "format 3, this ijongo reads 1 to 2"},
		{stateKind, `{}`, "format 0"},
		{stateKind, `{"Format":1,`, "unexpected end"},
		{stateKind, strings.Repeat(" ", 2<<20), "too large"},
		{stateKind, `{` + testState + `,"Index":2}`, "the state of shard 2/2"},
		{stateKind, `{` + testState + `,"Count":1000000000}`, "the state of shard"},
		{stateKind, `{` + testState + `,"Phase":"resting"}`, "phase"},
		{stateKind, `{` + testState + `,"News":["../../x"]}`, "pack"},
		{stateKind, `{` + testState + `,"Report":{"Key":"shards/0002/files/0000000000001-0123456789abcdef.json.gz"}}`, "report"},
		{stateKind, `{` + testState + `,"Findings":[{"Name":"../x",` + ownFile + `}]}`, "failure"},
		{stateKind, `{` + testState + `,"Findings":[{"Name":"x","Claim":"../x",` + ownFile + `}]}`, "failure"},
		{stateKind, `{` + testState + `,"Reruns":{"0123456789abcdef":"fine"}}`, "outcome"},
		{packKind, `{` + testHeader + `,"Target":"FuzzY"}`, "belongs to FuzzY"},
		{packKind, `{` + testHeader + `,"Entries":["` + strings.Repeat("AAAA", 1<<19) + `"]}`, "the longest input"},
		{packKind, `{` + testHeader + `,"Entries":[""` + strings.Repeat(`,""`, packEntries) + `]}`, "4097 entries"},
		{filesKind, `{` + testHeader + `,"Files":{"../x":""}}`, "invalid file name"},
		{filesKind, `{` + testHeader + `,"Files":{"/x":""}}`, "invalid file name"},
		{filesKind, `{` + testHeader + `,"Files":{"a/../../x":""}}`, "invalid file name"},
	} {
		b := new(buckettest.Memory)
		key := putText(t, b, c.kind, c.text)
		var err error
		switch c.kind {
		case stateKind:
			_, _, err = readState(t.Context(), b, 1, "")
		case packKind:
			_, _, err = readPack(t.Context(), b, key, testTarget)
		case filesKind:
			_, err = readFiles(t.Context(), b, key, testTarget)
		}
		if !isBad(err) || !strings.Contains(err.Error(), c.want) || !strings.HasPrefix(err.Error(), key) {
			t.Errorf("%.90s: %v, want %q", c.text, err, c.want)
		}
	}
}

func TestJoinChecksTheStore(t *testing.T) {
	for _, c := range []struct {
		index         int
		state         string
		refused, said string
	}{
		{1, `{` + testState + `,"Target":"FuzzY"}`, "belongs to FuzzY of example.com/m (use another URL", ""},
		{2, `{` + testState + `,"Target":"FuzzY"}`, "belongs to FuzzY", ""},
		{1, `{"Format":3}`, "use the ijongo that wrote it", ""},
		{2, `{"Format":3}`, "use the ijongo that wrote it", ""},
		{1, `{`, "restore it, or delete it", ""},
		{2, `{`, "", "unexpected end"},
		{1, `{` + testState + `}`, "", "does not match the name"},
		{2, `{` + testState + `}`, "", "does not match the name"},
	} {
		b := new(buckettest.Memory)
		putText(t, b, stateKind, c.state)
		if err := b.Put(t.Context(), keyOf(1, packKind, 1, []byte("whole")), []byte("wh")); err != nil {
			t.Fatal(err)
		}
		queues, err := OpenQueues(t.TempDir())
		if err != nil {
			t.Fatal(err)
		}
		said, before := "", len(b.Objects())
		_, err = Join(t.Context(), Config{
			Bucket: b, ID: ID{c.index, 2}, Target: testTarget, Period: time.Second, Limit: MinLimit, Corpus: queues,
			Notify: func(e Event) { said += e.Error },
		})
		if (err == nil) != (c.refused == "") || err != nil && (!strings.Contains(err.Error(), c.refused) || len(b.Objects()) != before) || !strings.Contains(said, c.said) {
			t.Errorf("shard %d with %s: %v, after %q", c.index, c.state, err, said)
		}
	}
}
