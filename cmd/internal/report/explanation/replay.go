package explanation

import (
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/command/explain"
	"github.com/ijongo/ijongo/cmd/internal/report/doc"
	"github.com/ijongo/ijongo/internal/base/plural"
)

func (r sections) input(d *doc.Document) {
	d.Heading(2, "%s", capital(r.inputName()))
	if d.Holds(r.Replay.Input) {
		d.File("", r.Replay.Input)
	} else {
		d.Line("It has %s, too many for this report; `ijongo minimize` finds a shorter one.", plural.Of(len(r.Replay.Input), "byte"))
	}
}

func (r sections) inputName() string {
	if r.Replay.Scenario {
		return "scenario"
	}
	return "input"
}

func (r sections) versions(d *doc.Document) {
	list := func(versions []explain.Version) {
		for _, v := range versions {
			d.Item("%s %s", doc.Name(v.Name), doc.Code(v.Version))
		}
	}
	d.Heading(2, "Versions")
	list(r.Versions)
	if len(r.Dependencies) > 0 {
		d.Folded(plural.Of(len(r.Dependencies), "other module"), func() { list(r.Dependencies) })
	}
}

func (r sections) replay(d *doc.Document) {
	d.Heading(2, "To replay it")
	d.Line("%s", Needs(r.Replay))
	if clone := r.Replay.Clone(); clone != nil {
		d.File("sh", strings.Join(clone, "\n"))
	}
	where := "above"
	if !d.Holds(r.Replay.Input) {
		where = "that this report lacks"
	}
	d.Line("In its directory, save the %s %s as %s, and run:", r.inputName(), where, doc.Code(r.Replay.File))
	d.File("sh", strings.Join(r.Replay.Commands, "\n"))
}

// Needs returns sentences on the harness of a replay, and where it is.
func Needs(r explain.Replay) doc.Phrase {
	text := doc.F("It needs the harness %s of the package %s%s", doc.Code(r.Test), doc.Code(r.Package), someFiles(r.Files))
	const ask = " Ask for its module if that is not attached."
	c := r.Checkout
	switch {
	case c == nil:
		return text.Plus(", which is not committed to a git repository." + ask)
	case r.Clone() != nil:
		return text.Plus(". These commands lead to it:")
	case c.Dir == "":
		text = text.Plus(". That is at the top of its repository, ")
	default:
		text = text.Plus(". That is in the directory %s of its repository, ", doc.Code(c.Dir))
	}
	commit := doc.Code(c.Commit)
	switch {
	case c.Dirty:
		return text.Plus("with changes since the commit %s."+ask, commit)
	case len(r.Local) > 0:
		return text.Plus("at the commit %s, which does not have %s as it was built."+ask, commit, doc.Code(r.Local[0]))
	}
	return text.Plus("at the commit %s, which may not be published."+ask, commit)
}

// someFiles lists the first files in parentheses, if there are any.
func someFiles(names []string) (list doc.Phrase) {
	const most = 8
	if len(names) == 0 {
		return list
	}
	for _, name := range names[1:min(len(names), most)] {
		list = list.Plus(", %s", doc.Code(name))
	}
	return doc.F(" (%s%s)", doc.Code(names[0]), list.If(len(names) > most, ", …"))
}
