//go:build go1.27

package calls

import (
	"cmp"
	"context"
	"reflect"
	"slices"
	"sort"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/view"
)

// A crawl makes one view: it calls the methods that read, of the client and of the handles that those return.
type crawl struct {
	*session
	machine string
	order   *view.Order
	*view.Filter
	learnt, doubted view.Set    // the further methods that read; of these, those that may change something
	silent          bool        // a call has had no answer; a run that learns goes on with the other methods
	moving          bool        // it also calls the methods that move the leader
	moved           []view.Move // those calls that have succeeded
}

// Bounds of a crawl.
const (
	maxNesting      = 3  // of handles
	maxNames        = 12 // for one argument
	maxNumbers      = 16 // of a longer range it reads both ends
	maxCombinations = 32 // of the arguments of one method
)

func (s *session) newCrawl(machine string, o *view.Order) *crawl {
	return &crawl{session: s, machine: machine, order: o, Filter: o.Filter(), learnt: view.SetOf(o.Reads), doubted: view.SetOf(o.Doubted)}
}

// Read is part of [view.Client].
func (s *session) Read(into *view.Node, machine string, o *view.Order) {
	s.newCrawl(machine, o).client(into)
}

// MoveLeader is part of [view.Client]. A method of a handle needs the calls that return it, and so another view.
func (s *session) MoveLeader(machine string, known *view.Node, o *view.Order) []view.Move {
	w := s.newCrawl(machine, o)
	for _, m := range s.ops {
		w.moving = w.moving || m.role == movesLeader && m.kind != nil
	}
	if w.moving {
		w.client(new(view.Node))
	} else if s.MovesLeader() && slices.Contains(s.machines, machine) {
		if conn, err := s.connectionTo(machine); err == nil { // or else the next view has no answer
			w.moveLeaders(conn.handle(), nil, known)
		}
	}
	return w.moved
}

func (w *crawl) client(into *view.Node) {
	if !slices.Contains(w.machines, w.machine) { // it is one of another Client
		return
	}
	conn, err := w.connectionTo(w.machine)
	if err != nil {
		n := into.Add("."+view.Connect, view.Connect)
		n.Path, n.Traits, n.Text = n.Field, view.Call|view.Silent, "no answer: "+err.Error()
		return
	}
	if w.receiver(into, conn.handle(), nil, 0); w.silent {
		w.HangUp(w.machine)
	}
}

// receiver calls the methods of the client, or of a handle of some kind. Those with arguments come later,
// and get the names and numbers that the earlier ones have returned.
func (w *crawl) receiver(n *view.Node, h *handle, k *kind, depth int) {
	methods := w.readsOf(k)
	slices.SortStableFunc(methods, func(a, b *op) int { return cmp.Compare(w.lastSort(a), w.lastSort(b)) })
	sort.SliceStable(methods, func(i, j int) bool { return !w.doubted[methods[i].name] && w.doubted[methods[j].name] })
	found, foundFor := new(findings), fixed
	for _, m := range methods {
		if sort := w.lastSort(m); sort != foundFor {
			found, foundFor = w.findingsIn(n), sort
		}
		for _, args := range w.combinations(m, found) {
			if !w.silent || w.order.Learn && !w.Masked[m.name+"()"] {
				w.read(n, m, h, args, depth)
			}
		}
	}
	if w.moving {
		w.moveLeaders(h, k, n)
	}
}

// readsOf returns the methods of a kind of handle that a view calls. Nil is the client.
func (w *crawl) readsOf(k *kind) (methods []*op) {
	for _, m := range w.ops {
		if m.kind == k && (m.role == reads || w.learnt[m.name] && m.returnsData()) && !w.Masked[m.name+"()"] {
			methods = append(methods, m)
		}
	}
	return methods
}

// moveLeaders calls the methods for that of the client, or of a handle of some kind, with arguments from its answers.
func (w *crawl) moveLeaders(h *handle, k *kind, answers *view.Node) {
	for _, m := range w.ops {
		if m.kind != k || m.role != movesLeader || w.Masked[m.name+"()"] {
			continue
		}
		for _, args := range w.combinations(m, w.findingsIn(answers)) {
			if w.call(m, h, args, func(*call, []reflect.Value) error { return nil }) != nil {
				continue
			}
			move := view.Move{Method: m.name, Text: args.describe(m)}
			for i, text := range argumentsOf(m.args, args.lookup).texts {
				if !m.args[i].Optional && isDistinctive(text) && !slices.Contains(w.machines, text) {
					move.Sent = append(move.Sent, quoted(text))
				}
			}
			w.moved = append(w.moved, move)
		}
	}
}

// call calls a method with a deadline, and passes on its results if it succeeds.
func (w *crawl) call(m *op, h *handle, args combination, take func(*call, []reflect.Value) error) error {
	c := &call{session: w.session, arguments: argumentsOf(m.args, args.lookup), machine: w.machine, connection: h.connection, inView: true}
	c.ctx, c.cancel = context.WithTimeout(context.Background(), readTimeouts*w.timeout)
	defer c.cancel()
	began := w.traffic().now
	err := w.within(m.name, false, (readTimeouts+1)*w.timeout, func() error {
		results, err := c.results(m, h.value)
		if err != nil {
			return err
		}
		return take(c, results)
	})
	if err != nil && c.ctx.Err() != nil { // even if a stream has delivered something
		return unanswered{err}
	}
	return w.judge(err, began)
}

// readTimeouts is how many timeouts a read of a view may take, with all that it streams.
const readTimeouts = 2

// read adds the answer to one call.
func (w *crawl) read(into *view.Node, m *op, h *handle, args combination, depth int) {
	n, result, err := w.answer(m, h, args)
	for i := 0; m.kind == nil && isRefusal(err, w.order.Refusals) && i < len(w.machines); i++ { // only the leader may answer
		if conn, failed := w.connectionTo(w.machines[i]); failed == nil && w.machines[i] != w.machine {
			h = conn.handle()
			n, result, err = w.answer(m, h, args)
		}
	}
	if isNotCalled(err) {
		return
	}
	switch k := w.kindOf(m.data()[0]); {
	case isSilence(err) || isRefusal(err, w.order.Refusals):
		n, w.silent = &view.Node{Text: "no answer: " + err.Error(), Traits: view.Silent}, true
		w.Masked[m.name+"()"] = true
	case err != nil:
		n = &view.Node{Text: "an error", Traits: view.Failed}
		n.Add(".error", m.name+"().error").Text = w.impersonal(err.Error())
	case k != nil && depth < maxNesting && !isNil(result):
		w.receiver(n, &handle{value: result, connection: h.connection}, k, depth+1)
	}
	n.Key, n.Field = "."+args.describe(m), m.name+"()"
	if n.Traits |= view.Call; args.namesObject() {
		n.Traits |= view.About
	}
	n.SetPaths(n.Field)
	into.Parts = append(into.Parts, n)
}

// answer makes a call, and returns the node for its results, and the first of them.
func (w *crawl) answer(m *op, h *handle, args combination) (*view.Node, reflect.Value, error) {
	n, first := &view.Node{Field: m.name + "()"}, make(chan reflect.Value, 1)
	err := w.call(m, h, args, func(c *call, results []reflect.Value) error {
		if m.fills {
			args := c.inputs[len(c.inputs)-1]
			results = args[len(args)-1:]
		}
		first <- results[0]
		results = results[:len(m.data())]
		if k := w.kindOf(results[0].Type()); k != nil && len(w.readsOf(k)) > 0 {
			return nil // what its getters say is older than what its methods do
		}
		return reader{c}.tuple(n, results, 0)
	})
	if err != nil {
		return nil, reflect.Value{}, err
	}
	return n, <-first, nil
}

// impersonal returns the text of an error without the names and addresses of machines, and without long
// numbers, which are mostly ports and the IDs of requests.
func (w *crawl) impersonal(text string) string {
	const longNumber = 4
	isSeparator := func(r rune) bool {
		return !(r == '-' || r == '.' || r >= '0' && r <= '9' || r >= 'A' && r <= 'Z' || r >= 'a' && r <= 'z')
	}
	var b strings.Builder
	for text != "" {
		end := strings.IndexFunc(text, isSeparator)
		if end < 0 {
			end = len(text)
		} else if end == 0 {
			end = 1
		}
		word := text[:end]
		if slices.Contains(w.machines, word) || len(word) >= longNumber && strings.ContainsAny(word, "0123456789") {
			word = "_"
		}
		b.WriteString(word)
		text = text[end:]
	}
	return strconv.Quote(b.String())
}
