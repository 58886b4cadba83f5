package cluster

import (
	"fmt"
	"os"
	"strings"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A runLog is what one run has left for a timeline.
type runLog struct {
	hash             uint64
	records, packets []wire.Record
}

func (r *runner) readLog(j *job, output []byte) (t runLog, err error) {
	sum, err := r.folder.summary()
	if err != nil {
		return t, err
	}
	t.hash, t.records = sum.Hash, ofTimeline(readTranscript(output, r.roster(), j.scenario).records)
	t.packets, err = r.folder.packets(r.roster(), r.protocols)
	return t, err
}

// trace returns and logs the timeline of the run that has just ended.
func (r *runner) trace(j *job, v *violation, output []byte) ([]wire.Record, error) {
	last, err := r.folder.end()
	if err != nil {
		return nil, err
	}
	t, err := r.readLog(j, output)
	if err == nil && len(ijon.Annotations()) > 0 {
		t, err = r.annotate(j, v, t)
	}
	if err != nil {
		return nil, err
	}
	records := inOrder(append(t.records, t.packets...))
	if os.Getenv(wire.EnvWholeTimeline) == "" {
		records = shorten(records)
	}
	records = append(records, last...)
	for _, record := range records {
		for _, line := range strings.Split(record.String(), "\n") {
			ijon.Logf("%s", line)
		}
	}
	return records, nil
}

// annotate adds the annotations to what a run has left, from another run that records them. That
// takes no simulated time, but it moves objects in memory, on which the order of a map may depend.
// If the two runs diverge, the annotations end where their packets last agree.
func (r *runner) annotate(j *job, v *violation, plain runLog) (runLog, error) {
	j.watch.Annotations = true
	again, output, err := r.once(j)
	if err != nil {
		return plain, err
	}
	annotated, err := r.readLog(j, output)
	if err != nil || annotated.hash == plain.hash && again.key() == v.key() {
		return annotated, err
	}
	until := agreeUntil(inOrder(plain.packets), inOrder(annotated.packets))
	for _, record := range annotated.records {
		if record.Kind == wire.Annotation && record.At < until {
			plain.records = append(plain.records, record)
		}
	}
	text := fmt.Sprintf("(from %.6f on without annotations: recording them changes the run)", until.Seconds())
	plain.records = append(plain.records, wire.Record{At: until, Kind: wire.Remark, Text: text})
	return plain, nil
}

// agreeUntil returns the time of the last record with which two lists begin alike.
func agreeUntil(a, b []wire.Record) (until time.Duration) {
	for i := 0; i < len(a) && i < len(b) && a[i] == b[i]; i++ {
		until = a[i].At
	}
	return until
}

// ofTimeline leaves out the records that only a verdict needs.
func ofTimeline(records []wire.Record) []wire.Record {
	shown := records[:0]
	for _, r := range records {
		if r.Kind != wire.Struck {
			shown = append(shown, r)
		}
	}
	return shown
}
