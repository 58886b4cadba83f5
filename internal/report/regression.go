package report

import (
	"fmt"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/report/doc"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// addTestCommand adds the command that replays a saved failure as a regression test. That is plain go test if the input
// has been seen to fail there, and otherwise ijongo test.
func (o *Search) addTestCommand(d *doc.Document, f *campaign.Failure) {
	if f.GoFile == "" || f.Hits == 0 { // the input is not saved, or has never failed again
		return
	}
	if f.GoTestCount > 0 {
		d.Field("go test", "%s", o.goTest(f, goTest(o.Target.Package.Dir)))
		return
	}
	// Plain go test has not been seen to fail reliably: it has passed, its build has failed, or it was not tried, as
	// for a failure that needs an annotation or a trigger. With shrinking off it is usually not tried at all, so only
	// a failure that is known to need the instrumented copy gets the note.
	goTestMayPass := f.InCopy || !o.Unshrunk
	harnessWarns := f.Events || f.Scenario != "" // packages sim and nodes print this note in go test itself
	if goTestMayPass && !harnessWarns {
		remark(d, "note", "plain go test may pass this input while the bug is there")
	}
	d.Field("test", "%s", o.ijongoTest(f))
}

// goTest appends to a go test command the flags that it needs to reproduce f.
func (o *Search) goTest(f *campaign.Failure, command string) doc.Verbatim {
	flags := o.testFlags(f)
	if o.Target.Race() {
		flags = append(flags, "-race")
	}
	if f.GoTestCount > 1 {
		flags = append(flags, fmt.Sprint("-count=", f.GoTestCount))
	}
	if f.Fault == wire.Hang {
		flags = append(flags, "-timeout="+o.Target.Info.Timeout.String())
	}
	return doc.Verbatim(command + " " + quote.Shell(flags...))
}

// ijongoTest returns the command that replays the input of a failure in the instrumented build.
func (o *Search) ijongoTest(f *campaign.Failure) doc.Verbatim {
	words := append([]string{"test"}, o.testFlags(f)...)
	command := Command(append(words, ".")...)
	if dir := PathArg(o.Target.Package.Dir); dir != "." { // it may be in another module
		command = "cd " + quote.Shell(dir) + " && " + command
	}
	return doc.Verbatim(command)
}

// testFlags returns the flags that select the build and the input of a failure.
func (o *Search) testFlags(f *campaign.Failure) (flags []string) {
	if tags := o.Target.Info.Tags; tags != "" {
		flags = append(flags, "-tags="+tags)
	}
	return append(flags, "-run="+o.Target.Name+"/"+f.Name)
}
