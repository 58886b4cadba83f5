//go:build go1.27

package nodes

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/strike"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

type (
	stamp  struct{ By, Round int }
	letter struct {
		From   int
		Round  uint8
		Stamp  *stamp
		Rounds []int
	}
)

func (l letter) String() string {
	text := fmt.Sprint(l.Round)
	if l.Stamp != nil {
		text += fmt.Sprint(*l.Stamp)
	}
	if l.Rounds != nil {
		text += fmt.Sprint(l.Rounds)
	}
	return text
}

// A writer sends letters when a step says so, and notes those that it gets.
type writer struct {
	*Env[letter]
	name  string
	notes *[]string
}

const echoing = 99 // the round of a letter that its receiver sends to itself twice

func (w *writer) Receive(from int, l letter) {
	if l.Round == echoing {
		w.Send(w.ID, l)
		w.Send(w.ID, l)
		return
	}
	*w.notes = append(*w.notes, fmt.Sprintf("%s>%s %v", Name(from), w.name, l))
}

type writers = Cluster[*writer, letter]

func describeWriters(c *writers, notes *[]string) {
	c.Liars = 1
	starts := 0
	c.Start = func(env *Env[letter]) *writer {
		w := &writer{env, env.Name(), notes}
		if starts == env.Nodes && env.Faulty() { // the twin, or a restart
			w.name += "'"
		}
		starts++
		env.Agree("start", 0, 0) // so that every run is conclusive
		return w
	}
	op := func(name string, do func(w *writer, n int)) {
		c.Op(name, func(w *writer, r Request) { do(w, r.Int("n")) }, Between("n", 0, 9))
	}
	op("send", func(w *writer, n int) { w.Send(0, letter{From: w.ID, Round: uint8(n)}) })
	op("spread", func(w *writer, n int) { w.Broadcast(letter{From: w.ID, Round: uint8(n)}) })
	op("stamped", func(w *writer, n int) { w.Send(0, letter{From: w.ID, Round: uint8(n), Stamp: &stamp{w.ID, n}}) })
	op("list", func(w *writer, _ int) { w.Send(0, letter{Rounds: []int{1, 2, 3}}) })
	op("self", func(w *writer, n int) { w.Send(w.ID, letter{Round: uint8(n)}) })
	op("later", func(w *writer, n int) { w.After(time.Second/2, func() { w.Send(0, letter{Round: uint8(n)}) }) })
	op("decide", func(w *writer, n int) { w.Decide(0, n) })
	op("flood", func(w *writer, _ int) { w.Send(w.ID, letter{Round: echoing}) })
	op("spin", func(w *writer, _ int) {
		var again func()
		again = func() { w.After(0, again) }
		again()
	})
	op("panic", func(*writer, int) { panic("a bug") })
	op("violate", func(w *writer, _ int) { w.Violated("own check", "it fails") })
}

// playWriters returns the notes of a run in which c is faulty, and then its result.
func playWriters(t *testing.T, change func(*writers), steps string) string {
	var notes []string
	if !strings.HasPrefix(steps, "set faulty") {
		steps = "set faulty = c; " + steps
	}
	result := playOn(t, func(c *writers) {
		notes = nil
		describeWriters(c, &notes)
		if change != nil {
			change(c)
		}
	}, steps)
	return strings.TrimSpace(strings.Join(notes, ", ") + " " + result)
}

type liarRule struct {
	name   string
	change func(*writers)
	steps  string
	want   string // a text that ends in … is a prefix
}

func testLiarRules(t *testing.T, rules []liarRule) {
	t.Helper()
	for _, r := range rules {
		got := playWriters(t, r.change, r.steps)
		prefix, suffix, hasGap := strings.Cut(r.want, "…")
		if got != r.want && !(hasGap && strings.HasPrefix(got, prefix) && strings.Contains(got, suffix)) {
			t.Errorf("%s: got %q, want %q", r.name, got, r.want)
		}
	}
}

func TestRulesOfLies(t *testing.T) {
	const up = "change Round by 1 in letter from c to a"
	const always = "change Round by 1 in every letter from c to a"
	const twice = "do send n=1 on c; do send n=5 on c"
	impersonating := func(c *writers) { c.Lies |= Impersonation }
	testLiarRules(t, []liarRule{
		{"the next message", nil, up + "; " + twice, "c>a 2, c>a 5"},
		{"a waiting message", nil, twice + "; " + up, "c>a 2, c>a 5"},
		{"every message", nil, "do send n=1 on c; " + always + "; do send n=5 on c", "c>a 2, c>a 6"},
		{"for a time", nil, always + " for 1s; do send n=1 on c; heal; after 2s: do send n=5 on c", "c>a 2, c>a 5"},
		{"in the recovery", nil, always + "; heal; do later n=1 on c", "c>a 2"},
		{"each receiver", nil, up + "; change Round to max in letter from c to b; do spread n=1 on c", "c>a 2, c>b 255"},
		{"two on one message", nil, up + "; " + up + "; " + twice, "c>a 3, c>a 5"},
		{"an honest sender", nil, "change Round by 1 in letter from all to a; do send n=1 on b", "b>a 1"},
		{"to itself", nil, "change Round by 1 in letter from c to all; do self n=1 on c", "c>c 1"},
		{"the first that has the field", nil, "omit Stamp in letter from c to a; do send n=1 on c; do stamped n=2 on c", "c>a 1, c>a 2"},
		{"zero", nil, "change Stamp.Round to zero in letter from c to a; do stamped n=2 on c", "c>a 2{2 0}"},
		{"earlier", nil, "do spread n=7 on b; after 1s: do send n=3 on c; after 1s: change Round to 2nd earlier in letter from c to a; do send n=1 on c",
			"b>a 7, b>c 7, c>a 3, c>a 7"},
		{"the same for all", nil, "do send n=7 on c; do send n=3 on c; after 1s: change Round to 2nd earlier in letter from c to a b; do spread n=1 on c",
			"c>a 7, c>a 3, c>a 7, c>b 7"},
		{"only what it has seen", nil, "do send n=7 on b; after 1s: change Round to earlier in letter from c to a; do send n=1 on c", "b>a 7, c>a 1"},
		{"dropped", nil, "omit Rounds[4] in letter from c to a; do list on c", "c>a 0[1 3]"},
		{"repeated", nil, "repeat Rounds[0] in letter from c to a; do list on c", "c>a 0[1 1 2 3]"},
		{"withheld", nil, "withhold letter from c to a; " + twice, "c>a 5"},
		{"silent", nil, "withhold everything from c to a; do spread n=1 on c; do spread n=2 on c", "c>b 1, c>b 2"},
		{"replayed", nil, "do spread n=1 on c; do send n=5 on c; after 1s: replay 2nd latest letter from c to b", "c>a 1, c>a 5, c>b 1, c>b 1"},
		{"forwarded and changed", nil, "do spread n=4 on b; after 1s: " + up + "; forward latest letter from c to a", "b>a 4, b>c 4, c>a 5"},
		{"as another", impersonating, "impersonate b in letter from c to a; " + twice, "b>a 1, c>a 5"},
		{"a waiting one as another", impersonating, twice + "; impersonate b in letter from c to a", "b>a 1, c>a 5"},
		{"lost like any message", nil, "block c to a for 1s; " + up + "; do send n=1 on c", ""},

		{"a kind that is off", func(c *writers) { c.Lies &^= OffByOne }, up, "error: …needs nodes.OffByOne, which the harness has turned off"},
		{"no impersonation", nil, "impersonate b in letter from c to a", "error: …needs nodes.Impersonation"},
		{"an unknown node", impersonating, "impersonate x in letter from c to a", `error: …no node "x"`},
	})
}

func TestRulesOfSigning(t *testing.T) {
	const up = "change Round by 1 in letter from c to a; do stamped n=1 on c"
	signing := func(sign func(*writer, letter) (letter, bool)) func(*writers) {
		return func(c *writers) {
			c.Sealed(stamp{})
			c.Sign = sign
		}
	}
	stamping := signing(func(w *writer, l letter) (letter, bool) {
		l.Stamp = &stamp{w.ID, int(l.Round)}
		return l, true
	})
	testLiarRules(t, []liarRule{
		{"signed", stamping, up, "c>a 2{2 2}"},
		{"after a crash", stamping, "do stamped n=1 on c; kill c; change Round by 1 in letter from c to a", "c>a 2{2 2}"},
		{"sealed", stamping, "change Stamp.Round by 1 in letter from c to a; do stamped n=1 on c", "c>a 1{2 1}"},
		{"a missing signature", stamping, "omit Stamp in letter from c to a; do stamped n=1 on c", "c>a 1"},
		{"the signature of another message", stamping, "do stamped n=7 on c; after 1s: change Stamp to earlier in letter from c to a; do stamped n=1 on c",
			"c>a 7{2 7}, c>a 1{2 7}"},
		{"refused", signing(func(_ *writer, l letter) (letter, bool) { return l, false }), up, "c>a 1{2 1}"},
		{"its own copy", signing(func(_ *writer, l letter) (letter, bool) { l.Stamp.By = 9; return l, true }),
			up + "; after 1s: replay 2nd latest letter from c to a", "c>a 2{9 1}, c>a 1{2 1}"},
		{"a panic", signing(func(_ *writer, l letter) (letter, bool) { return l, l.Rounds[0] > 0 }), up,
			"error: …c.Sign panics: runtime error: index out of range [0] with length 0 (return false for a message"},
	})
}

func TestFaultyNodesAreNotJudged(t *testing.T) {
	seesFaulty := func(c *writers) {
		c.Always("only honest nodes", func(all []*writer) error {
			if slices.ContainsFunc(all, (*writer).Faulty) {
				return errors.New("a faulty one")
			}
			return nil
		})
		c.Converge(func(w *writer) string { return strconv.FormatBool(w.Faulty()) })
	}
	always := probe.Declare(probe.VerbAlways, "a check of liars")
	checking := func(c *writers) { c.Op("check", func(*writer, Request) { probe.Always(always, false) }) }
	testLiarRules(t, []liarRule{
		{"decisions", nil, "do decide n=1 on c; do decide n=2 on a; do decide n=3 on c", ""},
		{"those of others", nil, "do decide n=1 on b; do decide n=2 on a", "all nodes decide the same…"},
		{"own checks", nil, "do violate on c", ""},
		{"stock checks", seesFaulty, "after 1s: wait", ""},
		{"annotations", checking, "do check on c; do send n=1 on c", "c>a 1"},
		{"a panic", nil, "do panic on c; do send n=1 on c; after 2s: do send n=2 on c", "c>a 2"},
		{"a storm", nil, "do flood on c; after 3s: do send n=2 on c", "c>a 2"},
		{"that of another", nil, "do flood on a; after 3s: wait", "messages do not multiply…"},
		{"timers without end", nil, "do spin on c; after 3s: do send n=2 on c", "c>a 2"},
		{"without liars", nil, "set faulty = none; do violate on c", "own check: it fails"},
		{"an honest node stays", nil, "without a", "error: …tolerates the absence of 1 of its nodes, and the line and the setting faulty name 2"},
		{"a liar stays away", nil, "without c", ""},
		{"no honest node crashes", nil, "work 1us; kill a; do send n=1 on a", "a>a 1"},
	})
}

func TestRulesOfTwins(t *testing.T) {
	const twins = "set twins = true; "
	storing := func(c *writers) {
		c.Op("store", func(w *writer, _ Request) {
			f := Open[int](w.Env, "votes")
			f.Append(1)
			w.Send(0, letter{Round: uint8(len(f.Records()))})
		})
	}
	testLiarRules(t, []liarRule{
		{"a disk each", storing, twins + "do store on c; kill c for 0s; after 1s: do store on d; after 1s: do store on c", "c>a 1, c>a 1, c>a 2"},
		{"both receive", nil, twins + "do spread n=1 on a", "a>b 1, a>c 1, a>c' 1"},
		{"one identity", nil, twins + "do spread n=1 on d", "c>a 1, c>b 1"},
		{"each to itself", nil, twins + "do self n=1 on c; after 1s: do self n=2 on d", "c>c 1, c>c' 2"},
		{"apart", nil, twins + "partition a c from b d for 1s; do spread n=1 on a; do spread n=2 on b", "a>c 1, b>c' 2"},
		{"both lie", nil, twins + "change Round by 1 in letter from d to a; do send n=1 on c; after 1s: do send n=1 on d", "c>a 1, c>a 2"},
		{"turned off", func(c *writers) { c.Lies &^= Twins }, twins + "heal", `error: …unknown setting "twins"`},
	})
}

func TestMistakesWithLiars(t *testing.T) {
	testLiarRules(t, []liarRule{
		{"too many", func(c *writers) { c.Liars = 3 }, "heal", "error: …c.Liars is 3 with 3 nodes (write a number from 0 to 2)"},
		{"too many twins", func(c *writers) { c.Nodes = 16 }, "heal", "error: …16 nodes and 1 twins are more than 16"},
		{"half a pair", func(c *writers) { c.Decode = func(letter) (any, error) { return 0, nil } }, "heal", "error: …only one of c.Decode and c.Encode"},
		{"a name in use", func(c *writers) { c.ChooseBool("twins") }, "heal", "error: …c.Liars adds the settings faulty and twins"},
		{"nil", func(c *writers) { c.Sealed(nil) }, "heal", "error: …c.Sealed has nil"},
	})
	if got := playPuppets(nil, "withhold everything from a to b"); !strings.Contains(got, "the harness has no liars") {
		t.Errorf("without liars: %s", got)
	}
}

func TestSetsOfFaultyNodes(t *testing.T) {
	if got := strings.Join(faultyValues(4, 2), " "); got != "none a+b a+c b+c a+d b+d c+d" {
		t.Errorf("two of four: %s", got)
	}
	if got := faultyValues(13, 4); len(got) != 14 || got[13] != "a+b+c+m" {
		t.Errorf("four of thirteen: %s", got)
	}
	if got := faultyValues(course.MaxNodes, 1); len(got) != 17 || got[16] != "p" {
		t.Errorf("one of sixteen: %s", got)
	}
}

// A gossip trusts the field From, as a library does whose transport authenticates its peers.
type gossip struct {
	*Env[letter]
	receive func(g *gossip, from int, l letter)
}

func (g *gossip) Receive(from int, l letter) { g.receive(g, from, l) }

// searchGossips returns how many of some runs fail or panic.
func searchGossips(t *testing.T, runs int, lies Lies, isSigned bool, receive func(g *gossip, from int, l letter)) (failed int) {
	w := newWorld(t, describerOf(func(c *Cluster[*gossip, letter]) {
		c.Liars = 1
		c.Lies = lies
		if isSigned {
			c.Sealed(seal{})
		}
		c.Start = func(env *Env[letter]) *gossip {
			round := uint8(0)
			env.Every(time.Second, func() {
				round = round%100 + 1
				env.Broadcast(letter{From: env.ID, Round: round, Stamp: &stamp{env.ID, int(round)}, Rounds: []int{1, 2}})
			})
			return &gossip{env, receive}
		}
	}))
	search := strike.New(w, wire.Config{Seed: 1, Steer: wire.SteerOn, Length: 30})
	for range runs {
		if must(search.Run()) != nil {
			failed++
		}
	}
	return failed
}

func TestWhenALiarNamesAnotherAuthor(t *testing.T) {
	const all = Lies(nemesis.DefaultLies)
	for _, test := range []struct {
		name     string
		use      probe.SenderUse // as an instrumented Receive reports it
		lies     Lies
		isSigned bool
		does     bool
	}{
		{"the sender is read", probe.ReadsSender, all, false, true},
		{"and nothing is forwarded", probe.ReadsSender, all &^ Forwarding, false, true},
		{"the lie is off", probe.ReadsSender, all &^ OtherAuthor, false, false},
		{"the sender is ignored", probe.IgnoresSender, all, false, false},
		{"its use is unknown", 0, all, false, false},
		{"signatures", probe.IgnoresSender, all, true, true},
		{"signatures that do not show the author", probe.ReadsSender, all &^ Forwarding, true, false},
		{"impersonation", probe.IgnoresSender, OffByOne | Impersonation, false, true},
	} {
		failed := searchGossips(t, 400, test.lies, test.isSigned, func(g *gossip, from int, l letter) {
			probe.NoteSender(test.use)
			probe.NoteSender(probe.ReadsSender) // a function of the library, which does not count
			isForwarded := test.does && l.Stamp != nil && l.Stamp.By == l.From
			if !isForwarded && (l.From != from || l.Stamp != nil && l.Stamp.By != from) {
				g.Violated("the author is the sender", "%v from %d", l, from)
			}
		})
		if failed > 0 != test.does {
			t.Errorf("%s: %d runs name another author", test.name, failed)
		}
	}
}

func TestATwinIsCountedOnce(t *testing.T) {
	const twins = "set twins = true; "
	// In ten seconds a node sends 20 pings, and answers as many.
	pinging := func(most int) func(*Cluster[*gossip, letter]) {
		return func(c *Cluster[*gossip, letter]) {
			c.Liars = 1
			c.Quiet(most, 10*time.Second)
			c.Start = func(env *Env[letter]) *gossip {
				env.Every(time.Second, func() { env.Broadcast(letter{Round: 1}) })
				return &gossip{env, func(g *gossip, from int, l letter) {
					g.Agree("alive", 0, 0)
					if l.Round == 1 {
						g.Send(from, letter{})
					}
				}}
			}
		}
	}
	if got := playOn(t, pinging(40), "set faulty = c; "+twins+"heal"); got != "" {
		t.Errorf("within c.Quiet: %s", got)
	}
	if got := playOn(t, pinging(39), "set faulty = c; "+twins+"heal"); !strings.Contains(got, "still sends 40 messages") {
		t.Errorf("beyond c.Quiet: %q", got)
	}

	// Each node returns what it gets, and the honest ones also tell each other. Only twins make that grow.
	echoing := func(c *Cluster[*gossip, letter]) {
		c.Nodes, c.Liars = 7, 2
		c.Start = func(env *Env[letter]) *gossip {
			env.Broadcast(letter{Round: 1})
			return &gossip{env, func(g *gossip, from int, l letter) {
				g.Agree("alive", 0, 0)
				if l.Round == 1 {
					g.Send(from, l)
					g.Send((g.ID+1)%5, letter{})
				}
			}}
		}
	}
	if got := playOn(t, echoing, "set faulty = f+g; "+twins+"after 1s: wait"); got != "" {
		t.Errorf("an echo: %s", got)
	}
}

func TestKnownFailuresAreDrawnLess(t *testing.T) {
	receive := func(g *gossip, _ int, l letter) {
		if l.Stamp == nil || l.Round == math.MaxUint8 || len(l.Rounds) == 0 {
			g.Violated("a known bug", "%v", l)
		}
	}
	const runs = 2000
	// Without learning, three of these seven lies would end most runs that tell any.
	if failed := searchGossips(t, runs, MissingPart|Limit, false, receive); failed == 0 || failed > runs/20 {
		t.Errorf("%d of %d runs fail", failed, runs)
	}
}

// A caller has goroutines, and uses calls and datagrams.
type caller struct {
	NoMessages
	env  *Env[any]
	lock sync.Mutex
}

func TestLiarsWithGoroutines(t *testing.T) {
	var notes []string
	note := func(v any, err error) { notes = append(notes, fmt.Sprint(v, " ", err)) }
	describe := func(c *Cluster[*caller, any]) {
		notes = nil
		c.Goroutines = true
		c.Liars = 1
		c.Sign = func(n *caller, m any) (any, bool) {
			n.lock.Lock() // which the node holds while it sends
			defer n.lock.Unlock()
			return m, true
		}
		c.Decode = func(m any) (any, error) {
			data, _ := m.([]byte)
			n, err := strconv.Atoi(string(data))
			return stamp{Round: n}, err
		}
		c.Encode = func(m any) (any, error) { return []byte(strconv.Itoa(m.(stamp).Round)), nil }
		hasSockets := c.ChooseBool("sockets")
		c.Start = func(env *Env[any]) *caller {
			env.Agree("start", 0, 0)
			env.Serve(func(from int, request any) (any, error) {
				return letter{Round: request.(letter).Round + uint8(10*from)}, nil
			})
			n := &caller{env: env}
			if !hasSockets {
				return n
			}
			socket := must(env.ListenPacket("udp", ":7"))
			go func() {
				data := make([]byte, 8)
				size, _, err := socket.ReadFrom(data)
				note(string(data[:size]), err)
			}()
			return n
		}
		c.Op("call", func(n *caller, r Request) {
			note(Call[letter](n.env, r.Int("to"), letter{Round: 1}, time.Minute))
		}, AnyNode("to"))
		c.Op("datagram", func(n *caller, _ Request) {
			n.lock.Lock()
			defer n.lock.Unlock()
			must(must(n.env.Dial("udp", "a:7")).Write([]byte("41")))
		})
		c.Op("panic", func(*caller, Request) { go panic("a bug") })
		c.Op("deadlock", func(n *caller, _ Request) {
			n.lock.Lock()
			n.lock.Lock()
		})
		c.Returns()
	}
	newWorld(t, describerOf(describe))
	for steps, want := range map[string]string{
		"change Round by 1 in letter from c to a; do call to=a on c":                   "22 <nil>",
		"change Round by 1 in letter from c to a; do call to=c on a":                   "2 <nil>",
		"set twins = true; do call to=a on d":                                          "21 <nil>",
		"set twins = true; pause c for 1s; do call to=c on b":                          "11 <nil>",
		"set sockets = true; change Round by 1 in stamp from c to a; do datagram on c": "42 <nil>",
		"do panic on c; after 2s: do call to=c on a":                                   "1 <nil>",
		"do deadlock on c":                           "",
		"do deadlock on a":                           "no node is deadlocked",
		"set sockets = true; set twins = true; heal": "does not work with twins",
	} {
		result := playOn(t, describe, "work 1us; set faulty = c; "+steps)
		got := strings.Join(notes, ", ") + result
		if got != want && (result == "" || want == "" || !strings.Contains(result, want)) {
			t.Errorf("%s: got %q, want %q", steps, got, want)
		}
	}
}

// abandoned is locked for good by the test that follows.
var abandoned sync.Mutex

func TestLiarWithGoroutinesLeavesALock(t *testing.T) {
	describe := func(c *writers) {
		describeWriters(c, new([]string))
		c.Goroutines = true
		c.Op("abandon", func(*writer, Request) {
			abandoned.Lock()
			panic("a bug")
		})
	}
	newWorld(t, describerOf(describe))
	defer func() {
		if got := fmt.Sprint(recover()); !strings.HasPrefix(got, "a bug") {
			t.Errorf("got %q, want the node's own panic", got)
		}
	}()
	playOn(t, describe, "set faulty = c; do abandon on c")
}
