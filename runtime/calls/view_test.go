//go:build go1.27

package calls

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/view"
)

// A library is a client with the shapes of results that views read.
type library struct{ machine string }

type book struct {
	Title    string
	Sequence int
	Lent     time.Time
	Tags     map[string]int
}

type rackNames struct{ names chan string }

func (n *rackNames) Name() <-chan string { return n.names }
func (n *rackNames) Err() error          { return nil }

func (l *library) ListRacks(context.Context) *rackNames {
	names := make(chan string, 1)
	names <- "poems"
	close(names)
	return &rackNames{names}
}

// Rack is the handle for a name.
type Rack struct{}

func (l *library) Rack(_ context.Context, name string) (*Rack, error) {
	if l.machine != "b" {
		return nil, errors.New("not the leader")
	}
	if name != "poems" {
		return nil, fmt.Errorf("request 48213 to %s: no such rack", l.machine)
	}
	return new(Rack), nil
}

func (l *library) Fetch(context.Context) (int, error)              { return 1, nil }
func (l *library) PopBook(context.Context) (book, error)           { return book{}, nil }
func (l *library) CreateRack(context.Context, string) (int, error) { return 0, nil }
func (l *library) TransferLeadership(context.Context) error        { return nil }
func (s *Rack) Info(context.Context) (*book, error) {
	return &book{Sequence: 2, Tags: map[string]int{"x": 1}}, nil
}
func (s *Rack) GetBook(_ context.Context, sequence int) (string, error) {
	return fmt.Sprint("book ", sequence), nil
}

func libraryFixture(t *testing.T, w Client) *fixture {
	w.Connect = func(machine string) (*library, error) { return &library{machine}, nil }
	return newFixture(t, w, func() Source {
		const path = "github.com/ijongo/ijongo/runtime/calls."
		return Source{Methods: map[string][]string{path + "library": {"Rack ctx name"}, path + "Rack": {"GetBook ctx sequence"}}}
	})
}

// leaves returns the places of a view that have a value, with that.
func leaves(n *view.Node, place string) (lines []string) {
	if place += n.Key; n.Text != "" && !n.Has(view.Zero) && len(n.Parts) == 0 {
		return []string{place + " = " + n.Text}
	}
	for _, part := range n.Parts {
		lines = append(lines, leaves(part, place)...)
	}
	return lines
}

func TestView(t *testing.T) {
	f, root := libraryFixture(t, Client{}), new(view.Node)
	f.Read(root, "a", &view.Order{Refusals: []string{"not the leader"}})
	const want = `.ListRacks().Name()[poems] = "poems"
.Rack(name=n0).error = "request _ to _: no such rack"
.Rack(name=n1).error = "request _ to _: no such rack"
.Rack(name=poems).Info().Sequence = 2
.Rack(name=poems).Info().Tags[x] = 1
.Rack(name=poems).GetBook(sequence=2) = "book 2"`
	if got := strings.Join(leaves(root, ""), "\n"); got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
	if f.Guess("Fetch") != view.Likely || f.Guess("PopBook") != view.Unlikely || f.Guess("TransferLeadership") != view.NoRead {
		t.Error("Fetch is likely to read, PopBook may, and TransferLeadership cannot")
	}
	if moved := f.MoveLeader("a", root, new(view.Order)); len(moved) != 1 || moved[0].Text != "TransferLeadership()" {
		t.Errorf("the leader is moved by %v", moved)
	}
}

// An archive has a struct without a name, and a method that returns a reader.
type archive struct{}

type archiveStatus struct{ Self struct{ Name string } }

func (*archive) Status(context.Context) (s archiveStatus, err error) { s.Self.Name = "a"; return }
func (*archive) ObjectTransaction(context.Context) (int, error)      { return 0, nil }
func (*archive) Drop(context.Context, string) error                  { return nil }
func (*archive) Export(_ context.Context, name string) (io.ReadCloser, error) {
	return io.NopCloser(strings.NewReader("all of " + name)), nil
}

func archiveFixture(t *testing.T, w Client) *fixture {
	w.Connect = func(string) (*archive, error) { return new(archive), nil }
	return newFixture(t, w, func() Source {
		return Source{Methods: map[string][]string{"github.com/ijongo/ijongo/runtime/calls.archive": {"Drop ctx name", "Export ctx name"}}}
	})
}

func TestViewOfReadersAndGivenNames(t *testing.T) {
	f, root := archiveFixture(t, Client{Values: map[string][]string{"name": {"x"}}}), new(view.Node)
	if f.Guess("Export") != view.Likely || f.Guess("ObjectTransaction") != view.Unlikely {
		t.Error("only Export is likely to read")
	}
	for _, m := range f.ops {
		if m.name == "Drop" {
			f.noteArguments(m, argumentsOf(m.args, combination{{name: "name", value: "y"}}.lookup), true)
		}
	}
	f.Read(root, "a", &view.Order{Reads: []string{"Export"}})
	const want = `.Status().Self.Name = "a"
.Export(name=x) = "all of x"
.Export(name=y) = "all of y"`
	if got := strings.Join(leaves(root, ""), "\n"); got != want {
		t.Errorf("got:\n%s\nwant:\n%s", got, want)
	}
}

func TestNamesOfMasks(t *testing.T) {
	const field = "archiveStatus.Self.Name"
	f, root := archiveFixture(t, Client{Local: []string{"Self.Name"}}), new(view.Node)
	f.Read(root, "a", new(view.Order))
	if got := root.Parts[0].Parts[0].Parts[0].Field; got != field {
		t.Errorf("the field is %s, want %s", got, field)
	}
	const masks = `ijongo masks 4
read Export
read Drop
  read Exprot()
mask ` + field + `
mask archiveStatus.Slef[]
mask Status()
mask Status().error
mask Dynamic.Field
mask Status().Self.Name
mask Status().Self.Nmae`
	const want = `3:1: the client has no method Drop that returns data (correct or delete the line, unless other settings need it)
4:3: the client has no method Exprot that returns data (did you mean Export? correct or delete the line, unless other settings need it)
6:1: no answer of the client has the field archiveStatus.Slef (did you mean archiveStatus.Self? correct or delete the line, unless other settings need it)
11:1: no answer of the client has the path Status().Self.Nmae (did you mean Status().Self.Name? correct or delete the line, unless other settings need it)`
	if got := strings.Join(view.Unknown([]byte(masks), []view.Client{f}), "\n"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestViewPatterns(t *testing.T) {
	f := libraryFixture(t, Client{Volatile: []string{"book.Tags"}, Local: []string{"GetBook"}})
	tags := view.Difference{Fields: []string{"Rack()", "Rack.Info()", "book.Tags", "book.Tags[]"}}
	title := view.Difference{Fields: []string{"Rack()", "Rack.GetBook()"}}
	if none := new(view.Node); !f.Allows(view.Kill, none, tags) || f.Allows(view.Machines, none, tags) || f.Allows(view.Leader, none, tags) ||
		!f.Allows(view.Machines, none, title) || f.Allows(view.Kill, none, title) {
		t.Error("Volatile is for restarts alone, and Local for machines")
	}
	for want, w := range map[string]Client{
		`Volatile: "Tag" matches nothing (did you mean Tags?`:    {Volatile: []string{"Tag=1"}},
		"Reads: TransferLeadership returns nothing but an error": {Reads: []string{"Transfer*"}},
	} {
		w.Connect = func(machine string) (*library, error) { return &library{machine}, nil }
		if _, err := f.describe(w); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}
