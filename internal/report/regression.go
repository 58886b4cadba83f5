package report

import (
	"fmt"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/report/doc"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// regression adds the command that runs the saved input of a failure in a build where it has been seen to fail.
func (o *Search) regression(d *doc.Document, f *campaign.Failure) {
	switch {
	case f.GoFile == "" || f.Hits == 0:
	case f.GoTestCount > 0:
		d.Field("go test", "%s", o.goTest(f, goTest(o.Target.Package.Dir)))
	default:
		if !f.Events && f.Scenario == "" && (f.InCopy || !o.Unshrunk) { // packages sim and nodes say so in go test itself
			remark(d, "note", "plain go test may pass this input while the bug is there")
		}
		d.Field("test", "%s", o.ijongoTest(f))
	}
}

// goTest completes a command of go test, so that it fails with the input of a failure.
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
