package afl

import (
	"errors"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// Stats is fuzzer_stats, which an instance writes at its start, from time to time, and at
// its end.
type Stats struct {
	Version   string
	Execs     uint64 // of all sessions
	Cycles    uint64 // of its queue
	Imported  int
	Crashes   int
	Hangs     int
	Edges     int     // bytes of the map that were ever hit
	Stability float64 // share of the map that is the same when an input runs again; 0 if it is not known yet
}

// ErrPartial means that the file is being written.
var ErrPartial = errors.New("fuzzer_stats is incomplete")

// ReadStats reads the file in the directory of an instance.
func ReadStats(dir string) (Stats, error) {
	text, err := os.ReadFile(filepath.Join(dir, "fuzzer_stats"))
	if err != nil {
		return Stats{}, err
	}
	return parseStats(string(text))
}

// parseStats reads lines of the form "name : value".
func parseStats(text string) (s Stats, err error) {
	values := make(map[string]string)
	for line := range strings.SplitSeq(text, "\n") {
		if name, value, ok := strings.Cut(line, ":"); ok {
			values[strings.TrimSpace(name)] = strings.TrimSpace(value)
		}
	}
	if _, whole := values["command_line"]; !whole || !strings.HasSuffix(text, "\n") {
		return s, ErrPartial
	}
	number := func(name string) float64 {
		v, ok := values[name]
		if !ok {
			return 0
		}
		f, e := strconv.ParseFloat(strings.TrimSuffix(v, "%"), 64)
		err = errors.Join(err, e)
		return f
	}
	s = Stats{
		Version:   strings.TrimPrefix(values["afl_version"], "++"),
		Execs:     uint64(number("execs_done")),
		Cycles:    uint64(number("cycles_done")),
		Imported:  int(number("corpus_imported")),
		Crashes:   int(number("saved_crashes")),
		Hangs:     int(number("saved_hangs")),
		Edges:     int(number("edges_found")),
		Stability: number("stability") / 100,
	}
	if s.Edges == 0 {
		s.Stability = 0 // the first file of a session
	}
	return s, err
}
