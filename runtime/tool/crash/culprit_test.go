//go:build go1.27

package crash

import (
	"strings"
	"testing"
)

func TestCulprit(t *testing.T) {
	const invalid = "runtime error: index out of range [1] with length 0"
	for _, c := range []struct{ message, calls, want string }{
		{"no", "m.Commit m.Step", "m.Commit"},
		{"no", "log.Panicf m.Commit", "m.Commit"},
		{"no", "log.(*Logger).Panicf go.etcd.io/raft/v3.(*DefaultLogger).Panicf m.Commit", "m.Commit"},
		{"no", "m.quiet.Panicf m.(*raftLog).mustCheckOutOfBounds m.slice", "m.(*raftLog).mustCheckOutOfBounds"},
		{"no", "m.(*sink).emit m.(*logger).Fatalf m.Commit", "m.Commit"},
		{"no", "m.strict.Handle log/slog.(*Logger).log log/slog.Error m.Commit", "m.Commit"},
		{"no", "go.uber.org/zap/zapcore.(*CheckedEntry).Write m.Commit", "m.Commit"},
		{"no", "github.com/sirupsen/logrus.(*Entry).log github.com/sirupsen/logrus.Panicln m.Commit", "m.Commit"},
		{"no", "m.Commit.(*Logger).Panic.func1 github.com/rs/zerolog.(*Event).Msg m.Commit", "m.Commit"},
		{"no", "m.must[...] m.Commit", "m.Commit"},
		{"no", "log.Panic m.(*node).assertNoError m.Commit", "m.Commit"},
		{"no", "m/internal/assert.Less m.Commit", "m.Commit"},
		{"no", "m.checkErr m.Commit", "m.Commit"},
		{"no", "m.(*cluster).check m.Step", "m.(*cluster).check"},
		{"no", "m.failover m.Step", "m.failover"},
		{"no", "m/log.(*Log).Append m.Step", "m/log.(*Log).Append"},
		{"no", "panic m.Step.func1 panic m.Commit m.Step", "m.Commit"},
		{"no", "log.Panicf", ""},
		{invalid, "encoding/binary.bigEndian.Uint32 m.Decode", "m.Decode"},
		{invalid, "m.assert m.Commit", "m.assert"},
	} {
		report := "panic: " + c.message + "\n\ngoroutine 1 [running]:\n"
		for call := range strings.FieldsSeq(c.calls) {
			report += call + "(...)\n\t/src/f.go:7 +0x1d\n"
		}
		if got := strings.TrimSuffix(Culprit(report), " (f.go:7)"); got != c.want {
			t.Errorf("%s: got %q, want %q", c.calls, got, c.want)
		}
	}
}
