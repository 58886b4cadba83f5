package report

import (
	"fmt"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// addTestCommand adds the command that replays a saved failure as a regression test. That is plain go test if the input
// has been seen to fail there, and otherwise ijongo test.
func (o *Search) addTestCommand(d *doc.Document, f *folder.Failure) {
	isSaved := f.GoFile != ""
	hasFailedAgain := f.Hits > 0
	if !isSaved || !hasFailedAgain {
		return
	}
	failsInGoTest := f.GoTestCount > 0
	if failsInGoTest {
		command := goTest(o.Target.Package.Dir)
		d.Field("go test", "%s", o.withReplayFlags(command, f))
		return
	}
	if o.needsGoTestWarning(f) {
		remark(d, "note", "plain go test may pass this input while the bug is there")
	}
	d.Field("test", "%s", o.ijongoTest(f))
}

// needsGoTestWarning reports whether to warn that plain go test may miss f, given that f has not been seen there.
func (o *Search) needsGoTestWarning(f *folder.Failure) bool {
	harnessWarns := f.Events || f.Scenario != "" // packages sim and nodes print the warning in go test itself
	if harnessWarns {
		return false
	}
	if o.Unshrunk {
		// A search without shrinking usually skips the trial with go test. So warn only if the failure is known
		// to need the instrumented copy of the code.
		return f.InCopy
	}
	return true
}

// withReplayFlags appends to a go test command the flags that it needs to reproduce f.
func (o *Search) withReplayFlags(command string, f *folder.Failure) doc.Verbatim {
	flags := o.testFlags(f)
	if o.Target.Race() {
		flags = append(flags, "-race")
	}
	if f.GoTestCount > 1 {
		flags = append(flags, fmt.Sprint("-count=", f.GoTestCount))
	}
	if f.Ending == wire.Hang {
		flags = append(flags, "-timeout="+o.Target.Info.Timeout.String())
	}
	return doc.Verbatim(command + " " + quote.Shell(flags...))
}

// ijongoTest returns the command that replays the input of a failure in the instrumented build.
func (o *Search) ijongoTest(f *folder.Failure) doc.Verbatim {
	words := append([]string{"test"}, o.testFlags(f)...)
	return doc.Verbatim(inDir(o.Target.Package.Dir, Command(append(words, ".")...))) // it may be in another module
}

// testFlags returns the flags that select the build and the input of a failure.
func (o *Search) testFlags(f *folder.Failure) (flags []string) {
	if tags := o.Target.Info.Tags; tags != "" {
		flags = append(flags, "-tags="+tags)
	}
	return append(flags, "-run="+o.Target.Name+"/"+f.Name)
}
