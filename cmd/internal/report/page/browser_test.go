//go:build browser

package page

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/ijongo/ijongo/cmd/internal/command/explain"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"github.com/ijongo/ijongo/cmd/internal/report/web/browsertest"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/gobuild/source"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// TestBrowser uses the page as people do. One tab serves all of it, so the tests that change the
// window come last.
func TestBrowser(t *testing.T) {
	p := tab{browsertest.Open(t, browsertest.Start(t), nil)}
	for _, test := range []struct {
		name string
		run  func(tab)
	}{
		{"Chart", testChart}, {"Zoom", testZoom}, {"Filter", testFilter}, {"FastKeys", testFastKeys}, {"Links", testLinks},
		{"Hostile", testHostile}, {"Cause", testCause}, {"Cycle", testCycle}, {"Large", testLarge},
		{"Events", testEvents}, {"Dark", testDark}, {"Narrow", testNarrow},
	} {
		t.Run(test.name, func(t *testing.T) {
			p.T = t
			test.run(p)
		})
	}
}

type tab struct{ *browsertest.Tab }

func (p tab) open(r *explain.Report) {
	p.Helper()
	var page bytes.Buffer
	if err := Write(&page, r); err != nil {
		p.Fatal(err)
	}
	p.Show(page.Bytes())
	p.Settle()
}

// texts returns those of the elements that a selector matches, a line for each.
func (p tab) texts(selector string) string {
	p.Helper()
	return browsertest.Eval[string](p.Tab, "[...document.querySelectorAll("+strconv.Quote(selector)+")].map(e => e.textContent).join('\\n')")
}

func (p tab) shows(selector, want string) {
	p.Helper()
	if got := p.texts(selector); got != want {
		p.Errorf("%s shows\n%s\nwant\n%s", selector, got, want)
	}
}

// choose clicks the first element that a selector matches and that has a text.
func (p tab) choose(selector, text string) {
	p.Helper()
	p.Click(browsertest.Eval[[2]float64](p.Tab, fmt.Sprintf(`{
		const e = [...document.querySelectorAll(%q)].find(e => e.textContent.includes(%q));
		e.scrollIntoView({block: "nearest"});
		const box = e.getBoundingClientRect();
		[box.x + box.width / 2, box.y + box.height / 2]}`, selector, text)))
}

// The heights in the chart of the sample's chance of failure, its lanes, and a latency of 500 ms.
const chanceY, laneA, laneB, slowY = 50, 90, 138, 266

// at returns the point of the chart at a share of its range, and at a height.
func (p tab) at(share, y float64) [2]float64 {
	p.Helper()
	box := browsertest.Eval[[3]float64](p.Tab, `{
		const chart = document.getElementById("chart");
		chart.scrollIntoView({block: "nearest"});
		const box = chart.getBoundingClientRect();
		[box.x + 112, box.width - 122, box.y]}`)
	return [2]float64{box[0] + share*box[1], box[2] + y}
}

func (p tab) tip(at [2]float64, want string) {
	p.Helper()
	p.Hover(at)
	p.shows("#tip:not([hidden]) div", want)
}

func testChart(p tab) {
	p.open(clusterReport(p.T, 300))
	p.Look("cluster")
	p.shows("#needs .needed .rate", "15 of 20\n0 of 20")
	p.tip(p.at(0.25, laneA), "partition a from b c: 1 s from 2.000000\nrole = Leader, since 0.500000")
	p.tip(p.at(0.35, laneB), "role = Follower, since 0.000000")
	p.tip(p.at(0.5, laneB), "b is down: 2 s from 4.000000")
	p.tip(p.at(0.3, chanceY), "15 of 20 runs fail that are the same until here")
	p.tip(p.at(0.5, chanceY), "20 of 20 runs fail that are the same until here")
	p.tip(p.at(0.252, slowY), "#84 read at a: unknown\nunknown after 500 ms")
	p.Click(p.at(0.252, slowY))
	p.shows("#selected", "#84 read at a: unknown")
	p.choose("[data-set=results]", "rejected")
	p.Want(`document.querySelector("#chances").textContent.includes("before the first fault")`)
	p.tip(p.at(0.252, slowY), "")
	p.choose("#states summary", "")
	p.choose("[data-set=states]", "term")
	p.tip(p.at(0.1, laneA), "role = Leader, since 0.500000\nterm = 1, since 0.600000")
}

func testZoom(p tab) {
	p.open(clusterReport(p.T, 300))
	p.shows("#range, #count", "0.0 to 10.0 s\n1,217 lines")
	p.Drag(p.at(0.2, laneA), p.at(0.4, laneB))
	p.shows("#range", "2.00 to 4.00 s")
	p.Want("[...document.querySelectorAll('.row .at')].every(e => 1.99 < e.textContent && e.textContent < 4.01)")
	p.Want("/^2\\d\\d of 1,217 lines$/.test(document.getElementById('count').textContent)")
	p.Wheel(p.at(0.5, laneA), -240)
	p.Await("document.getElementById('range').textContent === '2.50 to 3.50 s'")
	p.Look("zoomed")
	p.Press(kb.ArrowRight + kb.ArrowRight)
	p.shows("#range", "3.00 to 4.00 s")
	p.Press("0")
	p.shows("#range, #count", "0.0 to 10.0 s\n1,217 lines")
	p.Press("+") // the selected line, at 4 s, keeps its place
	p.shows("#range", "2.00 to 7.00 s")
	p.Press("---")
	p.shows("#range", "0.0 to 10.0 s")
}

func testFilter(p tab) {
	p.open(clusterReport(p.T, 300))
	p.Press("/of c (1+1)")
	p.shows("#count, .row .text", "1 of 1,217 lines\nthe needle (1+1) of C")
	p.shows("mark", "(1+1)\nof\nC")
	p.Press("x")
	p.Want("document.getElementById('none').checkVisibility() && !document.querySelector('.row')")
	p.Press(kb.Escape + kb.Escape)
	p.shows("#count", "1,217 lines")

	p.choose("[data-set=kinds]", "state")
	p.choose("[data-set=machines]", "b")
	p.shows(".row .text", "role becomes Follower\nrole becomes Leader\nrole becomes Follower")
	p.Click(p.at(-0.08, laneA)) // the name of a lane
	p.shows("#count, [data-set=machines][aria-pressed=true]", "a\nb\n6 of 1,217 lines")
	p.choose("#clear", "")
	p.Press("o")
	p.Want("[...document.querySelectorAll('.row')].every(e => e.matches('.key'))")
	if keys := p.texts(".row .text"); !strings.Contains(keys, "step 1: powercut b for 2s") {
		p.Errorf("the key lines are\n%s", keys)
	}
}

// pressInOneFrame types keys from a script, so that the browser cannot draw between them.
// The keys are named as in a KeyboardEvent, and separated by spaces.
func (p tab) pressInOneFrame(keys string) {
	p.Helper()
	p.Want(fmt.Sprintf(`{
		for (const key of %q.split(" ")) {
			const event = new KeyboardEvent("keydown", {key, bubbles: true, cancelable: true});
			if (document.activeElement.dispatchEvent(event)) document.execCommand("insertText", false, key);
		}
		true}`, keys))
	p.Settle()
}

// A key has the same effect whether or not the page has drawn what the keys before it have done.
func testFastKeys(p tab) {
	const state = "#range, #count, #selected"
	for _, test := range []struct{ before, keys string }{
		{"", "/ n e e d l e Enter"},
		{"/needle" + kb.Escape, "Escape Home"},
		{"/needle" + kb.Escape, "Escape End"},
		{"/needle" + kb.Enter, "Escape ArrowDown PageUp"},
		{"/" + kb.Escape, "+ + End"},
		{"/" + kb.Escape, "+ + ArrowRight ArrowRight ArrowRight k"},
	} {
		p.open(clusterReport(p.T, 300))
		p.Press(test.before)
		for key := range strings.FieldsSeq(test.keys) {
			p.pressInOneFrame(key)
		}
		slow := p.texts(state)

		p.open(clusterReport(p.T, 300))
		p.Press(test.before)
		unchanged := p.texts(state)
		p.pressInOneFrame(test.keys)
		if slow == unchanged {
			p.Errorf("the keys %s change nothing", test.keys)
		}
		if fast := p.texts(state); fast != slow {
			p.Errorf("in one frame, the keys %s show\n%s\nwant\n%s", test.keys, fast, slow)
		}
	}
}

// The page opens at a confirmed cause, and shows its source.
func testCause(p tab) {
	file := filepath.Join(p.TempDir(), "log.go")
	if err := os.WriteFile(file, []byte("func save() {\n\twrite(\"<b>\")\n}\n"), 0o600); err != nil {
		p.Fatal(err)
	}
	r := clusterReport(p.T, 300)
	r.Sources = new(source.Finder)
	r.Diagnosis = &experiment.Diagnosis{Causes: []experiment.Cause{{
		Kind: experiment.Loss, Sentence: "the power cut loses a write", Confirmed: true,
		Places: []experiment.Place{{Role: "lost", At: 3500 * ms, Machine: "b", What: "write log", Stack: []wire.Frame{{Func: "kv.save", Pos: file + ":2"}}}},
	}}}
	p.open(r)
	p.Look("cause")
	p.shows(".row[aria-selected=true] .text", "kv.save (log.go:2): lost: write log")
	p.shows("#evidence .source .at", "2    write(\"<b>\")\n")
}

func testLinks(p tab) {
	p.open(clusterReport(p.T, 300))
	const selected = ".row[aria-selected=true] .text"
	p.shows(selected, "[v7] loses it in the power cut")
	p.Drag(p.at(0, laneA), p.at(0.1, laneA))
	p.Press("/needle")
	p.choose("#evidence a", "handles an error") // beyond the range, and hidden by the filter
	p.shows(selected, "kv.(*Log).open (log.go:7): handles an error")
	p.shows("#range", "5.50 to 6.50 s")
	p.choose("#evidence a", "writes it")
	p.shows(selected, "[v7] writes it to log")
	p.choose("#needs a", "powercut")
	p.shows(selected, "step 1: powercut b for 2s")
	p.Press("j")
	p.shows(selected, "b is down")
	p.Press("0n")
	p.shows(selected, "start b")
	p.Click(p.at(0.7, laneB+50))
	p.shows(selected, "the needle (1+1) of C")
}

func testCycle(p tab) {
	p.open(cycleReport(p.T))
	p.Look("cycle")
	p.shows("#cycle h2", "G-single-realtime, a cycle of 3 transactions")
	p.shows(".edge .kind", "wr\nrt\nrw")
	p.shows(".involved", "append v7 to key1\nread key1 = [v2 v7]\nread key1 = [v2]")
	p.Want(`[...document.querySelectorAll("#cycle text")].every(e => {
		const text = e.getBoundingClientRect(), frame = (e.closest(".transaction")?.firstElementChild ?? e.closest("svg")).getBoundingClientRect();
		return text.right <= frame.right && text.bottom <= frame.bottom})`)
	p.choose("#cycle a", "#6")
	p.shows(".row[aria-selected=true] .text", "#6 read at a: ok")
}

func testHostile(p tab) {
	p.open(hostileReport(p.T))
	p.Press("/script")
	p.Hover(p.at(0.25, laneA))
	for _, selector := range []string{"title", "h1", "#failure", "#cycle h2", ".transaction text", ".edge text", "#summary li", "#evidence h2", "#evidence a code", ".row .text", "#tip", ".paste", "#versions dt", "[data-set=machines]"} {
		if text := p.texts(selector); !strings.Contains(text, quote.Line(hostile)) {
			p.Errorf("%s shows %q", selector, text)
		}
	}
	p.Want("window.hacked === undefined && !document.querySelector('img') && document.scripts.length === 2")
	p.Want(`!/[\0\x1b\u202e\ufffd]/.test(document.documentElement.outerHTML)`)
	p.Want("document.documentElement.scrollWidth <= innerWidth")
}

func testLarge(p tab) {
	p.open(clusterReport(p.T, 25000))
	p.Logf("100,000 lines: loaded in %v", p.Load)
	const few = "document.querySelectorAll('.row').length < 50 && document.querySelectorAll('*').length < 1000"
	p.shows("#count", "100,017 lines")
	p.Want(few)
	p.Look("large")
	p.Want("(document.getElementById('list').scrollTop = 1e9, true)")
	p.Await("document.querySelector('.row:last-child .text').textContent === '  and v8'")
	p.Want(few)
	p.Press("/t 24999")
	p.shows(".row .text", "serving request 24999\n#24999 write at a: ok")
	p.Press(kb.Escape + kb.Escape + kb.Home)
	p.shows(".row:first-child[aria-selected=true] .at", "0.000000")
	p.Want(few)
}

func testEvents(p tab) {
	p.open(eventsReport())
	p.Look("events")
	p.shows("#range, #count", "events 0 to 3\n12 lines")
	p.shows(".row.lost span", "1\n1 → 2\nlost\nMsgApp")
	p.tip(p.at(0.6, chanceY), "120 of 200 runs fail that are the same until here")
	p.tip(p.at(0.6, laneA), "belief = Leader, since 0")

	p.open(&explain.Report{Engine: engines.Bytes, Test: "FuzzParse", Key: "panic", Text: "panic\nno timeline"})
	p.shows("#failure, #picture, #timeline", "no timeline")
}

// The canvas is drawn again in the colours of the theme.
func testDark(p tab) {
	p.open(clusterReport(p.T, 300))
	const inSpan = "(c => c.getContext('2d').getImageData(c.width * 0.6, 150, 8, 8).data.join())(document.querySelector('#chart canvas'))"
	light := browsertest.Eval[string](p.Tab, inSpan)
	p.Do(browsertest.DarkSystem)
	p.Await(inSpan + " !== '" + light + "'")
	p.Look("dark")
}

func testNarrow(p tab) {
	p.Do(chromedp.EmulateViewport(380, 800))
	p.open(clusterReport(p.T, 300))
	p.Want("document.documentElement.scrollWidth <= 380 && document.querySelectorAll('.row').length > 10")
	p.Look("narrow")
}
