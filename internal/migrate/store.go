package migrate

import (
	"bytes"
	"cmp"
	"encoding/json"
	"strings"
)

// StoreObject converts the JSON of an object in a store from format 1 to format 2.
//
// Only the state of a shard differs. In format 1 it has a build on which shards do not agree, and no reruns.
func StoreObject(text []byte) ([]byte, error) {
	if !bytes.HasPrefix(text, []byte(`{"Format":1,`)) {
		return text, nil
	}
	var old struct {
		Package, Phase string
		Limited        bool
		Findings       []struct {
			Earlier bool
			Files   struct{ Key string }
		}
	}
	var object map[string]any
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	if err := cmp.Or(json.Unmarshal(text, &old), d.Decode(&object)); err != nil {
		return nil, err
	}
	object["Format"] = 2
	delete(object, "Build")

	// The input of an earlier failure was in the corpus. So it has passed if the search has reached its end.
	isSearch := old.Package != "" // and not ijongo test
	isDone := old.Phase == "ended" || old.Phase == "stopped" && !old.Limited
	reruns := make(map[string]string)
	for _, f := range old.Findings {
		if isSearch && isDone && f.Earlier {
			_, sum, _ := strings.Cut(strings.TrimSuffix(f.Files.Key, ".json.gz"), "-")
			reruns[sum] = "passed"
		}
	}
	object["Reruns"] = reruns
	return json.Marshal(object)
}
