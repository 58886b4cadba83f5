package migrate

import (
	"bytes"
	"encoding/json"
	"fmt"
	"regexp"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// OldestCampaign is the oldest version of campaign.json that is read. The file itself is as in version 2. The
// directory differs in the formats of its coverage, and in the names in stats.jsonl.
const OldestCampaign = 1

// holesOfGoal matches the field Holes if it is a list of strings.
var holesOfGoal = regexp.MustCompile(`"Holes":(\[(?:"(?:[^"\\]|\\.)*",?)+\])`)

// StatsLine returns a line of stats.jsonl with today's names. A line of version 0 has no Format, and a goal in a line
// of either version may lack the labels of its holes. Any other text is returned as it is, for the caller to decode or
// refuse.
func StatsLine(line []byte) []byte {
	if !bytes.Contains(line, []byte(`"Labels":`)) {
		line = holesOfGoal.ReplaceAll(line, []byte(`$0,"Labels":$1`))
	}
	var version struct{ Format int }
	if json.Unmarshal(line, &version) != nil || version.Format != 0 {
		return line
	}
	var old jsonObject
	d := json.NewDecoder(bytes.NewReader(line))
	d.UseNumber() // a seed does not fit a float64
	if d.Decode(&old) != nil {
		return line
	}
	why, _ := old["Why"].(jsonObject)
	renameInList(why["Yields"], "Wobbles", "Unstable")

	// Only a directory of version 1 has Pairs, and there Cells counts values.
	if p, _ := old["Progress"].(jsonObject); p["Pairs"] != nil {
		p["Values"], p["Cells"] = p["Cells"], p["Pairs"]
		p["Wanted"], p["Unstable"], p["Forgotten"] = p["Goals"], p["Wobbling"], p["Crowded"]
		renameInList(p["Groups"], "Goals", "Wanted")
	}
	line, _ = json.Marshal(old) // what was decoded has an encoding
	return line
}

type jsonObject = map[string]any

// renameInList renames a field in each object of a list that has it.
func renameInList(list any, from, to string) {
	elements, _ := list.([]any)
	for _, e := range elements {
		if object, _ := e.(jsonObject); object[from] != nil {
			object[to] = object[from]
		}
	}
}

// A DamagedFile is a file of a stored failure that is not as it was written.
type DamagedFile struct{ File, Problem string }

// CheckUndigested checks the files of a failure of version 0, by name, against each other and against record, its
// failure.json. Later versions have a digest of each file.
func CheckUndigested(record []byte, files map[string][]byte) (damaged []DamagedFile) {
	const input, original, goFile = "input", "original", "input.go-fuzz"
	var old struct {
		Size, Found int
		Events      bool // the sizes count events, and not bytes
	}
	if err := json.Unmarshal(record, &old); err != nil {
		return []DamagedFile{{"failure.json", err.Error()}}
	}
	isIntact := func(name string, size int) bool {
		data, ok := files[name]
		if ok && !old.Events && len(data) != size {
			problem := fmt.Sprintf("%s, not the %s that failure.json records", plural.Of(len(data), "byte"), plural.Of(size, "byte"))
			damaged = append(damaged, DamagedFile{name, problem})
			return false
		}
		return ok
	}
	hasInput := isIntact(input, old.Size)
	isIntact(original, old.Found)
	text, ok := files[goFile]
	switch signature, flat, err := args.ParseGoFile(text); {
	case !ok: // the caller reports missing files
	case err != nil:
		damaged = append(damaged, DamagedFile{goFile, err.Error()})
	case hasInput && !bytes.Equal(signature.GoFile(flat), signature.GoFile(files[input])):
		damaged = append(damaged, DamagedFile{input, "the content is not that of " + goFile + " beside it"})
	}
	return damaged
}

// KeptClass returns the class of a run with a key that was kept without a stored reason, or "". The name of such a run
// contains a hash of the reason, so KeptClass asks of each possible reason whether it gives that name.
func KeptClass(key string, givesName func(class wire.Class, key string) bool) wire.Class {
	for _, class := range []wire.Class{wire.Known, wire.Unsought, wire.Dismissed, wire.Costly, wire.AfterOutage, wire.Unexamined, wire.Cut} {
		if givesName(class, key) || givesName(class, wire.OtherKeys) {
			return class
		}
	}
	return ""
}
