//go:build browser

package coverpage

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/ijongo/ijongo/cmd/internal/report/web/browsertest"
)

// visibleItems is the names of the items that can be seen.
const visibleItems = "[...document.querySelectorAll('.item')].filter(e => e.checkVisibility()).map(e => e.querySelector('.name').textContent)"

// itemNamed is the item of that kind and name.
func itemNamed(kind, name string) string {
	return "[...document.querySelectorAll('.item')].find(e => e.querySelector('.kind').textContent === '" + kind +
		"' && e.querySelector('.name').textContent === '" + name + "')"
}

func testSearch(t *testing.T, browser context.Context) {
	p := open(t, browser, raftData(t))
	p.Press("/")
	p.Want("document.activeElement.id === 'search'")
	p.Press("joint quorum")
	if items := browsertest.Eval[[]string](p, visibleItems); strings.Join(items, " ") != "quorum role*lag*quorum" {
		t.Errorf("items that match: %v", items)
	}
	p.Want("document.getElementById('found').textContent === '50 bins'") // 2 of the point, 2 for each of 24 pairs
	p.Want("[...document.querySelectorAll('.bins tr[id]')].filter(e => e.checkVisibility()).length === 50")
	p.Want("[...document.querySelectorAll('.bins tr[id]')].filter(e => e.checkVisibility()).every(e => e.cells[0].textContent.includes('joint'))")
	p.Want("document.querySelector(`[data-for=\"${" + itemNamed("point", "lead") + ".id}\"]`).hidden")
	p.Look("search")
	p.Press(kb.Enter)
	p.Want("document.activeElement.matches('.entry > summary')")
	p.Press("/")
	p.Press(kb.Escape)
	p.Want("document.getElementById('search').value === '' && document.querySelectorAll('main [hidden]').length === 0")
	p.Want("!" + itemNamed("cross", "role*lag*quorum") + ".open") // folded, as before
	p.Press("is:never joint")
	p.Want("document.getElementById('found').textContent === '1 bin'")
}

func testOnlyHoles(t *testing.T, browser context.Context) {
	p := open(t, browser, raftData(t))
	p.Press("u")
	p.Want("document.getElementById('only').getAttribute('aria-pressed') === 'true'")
	p.Want("document.querySelectorAll('.bins tbody tr:not([hidden])').length === document.querySelectorAll('.bins tr.hole').length")
	p.Want(itemNamed("point", "lead") + ".hidden")
	p.Want("!" + itemNamed("point", "lag") + ".hidden")
	p.Press("u")
	p.Want("document.querySelectorAll('main [hidden]').length === 0")
}

func testKeys(t *testing.T, browser context.Context) {
	p := open(t, browser, raftData(t))
	focus := func() string { return browsertest.Eval[string](p, "document.activeElement.textContent") }
	p.Press("j")
	failure := focus()
	if !strings.HasPrefix(failure, "stale read") {
		t.Errorf("j goes to %q first, not to the failure", failure)
	}
	p.Want("document.querySelector('.failure .text').checkVisibility()")
	p.Press(kb.Enter)
	p.Want("!document.querySelector('.failure .text').checkVisibility()")
	p.Press("jj")
	second := focus()
	if second == failure {
		t.Error("j does not move on")
	}
	p.Press(kb.ArrowDown)
	if focus() == second {
		t.Error("the arrow does not move on")
	}
	p.Press(kb.ArrowUp)
	if at := focus(); at != second {
		t.Errorf("down and up lead from %q to %q", second, at)
	}
	p.Press(kb.ArrowLeft)
	p.Want("!document.activeElement.parentElement.open")
	p.Press(kb.ArrowRight)
	p.Want("document.activeElement.parentElement.open")
	p.Press("kk")
	if at := focus(); at != failure {
		t.Errorf("j j k k lead to %q", at)
	}
	p.Press("?")
	p.Want("document.getElementById('help').open")
	p.Look("help")
	p.Press(kb.Escape)
	p.Want("!document.getElementById('help').open")
}

func testHeatMap(t *testing.T, browser context.Context) {
	p := open(t, browser, raftData(t))
	cross := itemNamed("cross", "role*lead")
	p.Want(cross + ".open")
	p.Want(cross + ".querySelector('.heat tbody').rows[2].cells[1].dispatchEvent(new MouseEvent('mouseover', {bubbles: true}))")
	shown := browsertest.Eval[string](p, cross+".querySelector('.detail').textContent")
	for _, part := range []string{"role = Candidate, lead = none", "covered, 4,257 hits", "ijongo replay .ijongo/FuzzCluster/coverage/inputs/"} {
		if !strings.Contains(shown, part) {
			t.Errorf("the square shows %q, without %q", shown, part)
		}
	}
	p.Want("(" + cross + ".querySelector('.heat [tabindex]').focus(), true)")
	p.Press(kb.ArrowDown + kb.ArrowRight + kb.Enter)
	p.Want(cross + ".querySelector('.detail').textContent.startsWith('role = PreCandidate, lead = self hole, 0 hits')")
	p.Press(kb.ArrowRight)
	p.Want(cross + ".querySelector('.detail').textContent.startsWith('role = PreCandidate, lead = self')") // it is kept
	p.Press(kb.Escape)
	p.Press(kb.ArrowUp)
	p.Want(cross + ".querySelector('.detail').textContent.startsWith('role = Follower, lead = other')")
	trans := itemNamed("trans", "role")
	p.Want(trans + ".querySelector('.arrow.hole').dispatchEvent(new MouseEvent('click', {bubbles: true}))")
	p.Want(trans + ".querySelector('.detail').textContent.startsWith('from = Follower, to = Leader hole, 0 hits')")
}

// testAxes looks at a cross of three axes on other axes than the first two.
func testAxes(t *testing.T, browser context.Context) {
	p := open(t, browser, raftData(t))
	cross := itemNamed("cross", "role*lag*quorum")
	p.Want("(" + cross + ".open = true)")
	p.Settle()
	p.Want(cross + ".querySelectorAll('table.heat').length === 1")
	cells := "[..." + cross + ".querySelector('table.heat tbody').rows].map(r => [...r.cells].map(c => c.textContent + ' ' + c.className)).join('\\n')"
	static := browsertest.Eval[string](p, cells)
	choose := func(axis, value string) {
		p.Want("(s => { s.value = '" + value + "'; return s.dispatchEvent(new Event('change')) })(" + cross + ".querySelector('[data-axis=" + axis + "]'))")
	}
	choose("down", "2")
	p.Want(cross + ".querySelector('table.heat tbody th').textContent === 'single'")
	choose("split", "0")
	p.Want(cross + ".querySelectorAll('table.heat').length === 4")
	p.Want(cross + ".querySelector('table.heat caption').textContent === 'role = Follower'")
	p.Want("[..." + cross + ".querySelectorAll('.heat td.hole')].length === 67")
	p.Look("axes")
	choose("split", "-1")
	choose("down", "0")
	if drawn := browsertest.Eval[string](p, cells); drawn != static {
		t.Errorf("the script draws\n%s\nand the document has\n%s", drawn, static)
	}
}

func testTheme(t *testing.T, browser context.Context) {
	p := open(t, browser, raftData(t))
	const background = "getComputedStyle(document.body).backgroundColor"
	light := browsertest.Eval[string](p, background)
	p.Press("t")
	p.Press("t")
	p.Want("document.getElementById('theme').textContent === 'Theme: dark'")
	if dark := browsertest.Eval[string](p, background); dark == light {
		t.Errorf("dark and light have the background %s", dark)
	}
	p.Press("t")
	if system := browsertest.Eval[string](p, background); system != light {
		t.Errorf("the system's theme has the background %s, light %s", system, light)
	}
	p.Do(browsertest.DarkSystem)
	p.Settle()
	if dark := browsertest.Eval[string](p, background); dark == light {
		t.Errorf("a dark system has the background %s", dark)
	}
	p.Want(unfoldAll)
	p.Settle()
	p.Look("dark")
}

func testCharts(t *testing.T, browser context.Context) {
	p := open(t, browser, raftData(t))
	p.Want("(document.getElementById('growth').scrollIntoView(), true)")
	p.Await("document.querySelectorAll('.chart canvas').length >= 3")
	last := browsertest.Eval[string](p, "document.querySelector('.chart figcaption b').textContent")
	p.Want("(c => (c.dispatchEvent(new MouseEvent('mouseenter')), c.dispatchEvent(new MouseEvent('mousemove', {clientX: c.getBoundingClientRect().left + 40, clientY: c.getBoundingClientRect().top + 40, bubbles: true})), true))(document.querySelector('.chart .u-over'))")
	p.Await("document.querySelector('.chart figcaption b').textContent !== '" + last + "'")
	p.Want("(document.querySelector('[data-x=runs]').click(), document.querySelector('[data-x=runs]').getAttribute('aria-pressed') === 'true')")
	p.Want(unfoldAll)
	p.Settle()
	p.Look("light")
}

// testWithoutScript sees that all is there where JavaScript is off.
func testWithoutScript(t *testing.T, browser context.Context) {
	d := raftData(t)
	p := open(t, browser, d, browsertest.WithoutScript, chromedp.EmulateViewport(browsertest.Width, 6000)) // what is out of sight has no text
	wanted := append(holesOf(d), "stale read: node 2 answered index 4", "Happened and must not", "appliedIsCommitted false 1")
	for _, name := range unseen(p, wanted) {
		t.Errorf("not to be seen: %s", name)
	}
	nodes, err := chromedp.Run(p.Ctx, chromedp.Nodes(chromedp.CSSAll(".chart polyline, .diagram .arrow, .heat td.hole"), chromedp.AtLeast(1)))
	if err != nil {
		t.Fatal(err)
	}
	if len(nodes) < 40 {
		t.Errorf("%d parts of charts, diagrams and heat maps", len(nodes))
	}
	p.Capture("without-script")
}

// unseen is what of the wanted is not to be seen. The page draws what is in
// sight in the frames after it has been loaded, and without JavaScript it
// cannot tell when it is done.
func unseen(p *browsertest.Tab, wanted []string) []string {
	for end := time.Now().Add(browsertest.Patience); ; time.Sleep(50 * time.Millisecond) {
		text, err := chromedp.Run(p.Ctx, chromedp.Text(chromedp.CSS("main")))
		if err != nil {
			p.Fatal(err)
		}
		visible := strings.Join(strings.Fields(text), " ")
		missing := slices.DeleteFunc(slices.Clone(wanted), func(name string) bool { return strings.Contains(visible, name) })
		if len(missing) == 0 || time.Now().After(end) {
			return missing
		}
	}
}

// holesOf is what stands for each hole where nothing is unfolded: its name, or
// that of the cluster that it is in.
func holesOf(d Data) (names []string) {
	for _, i := range d.Profile.Items {
		for _, h := range i.Holes() {
			names = append(names, h.Label)
		}
	}
	return names
}

func testNarrow(t *testing.T, browser context.Context) {
	p := open(t, browser, raftData(t), chromedp.EmulateViewport(420, 800))
	p.Want("document.documentElement.scrollWidth <= 420")
	p.Want(unfoldAll)
	p.Settle()
	p.Want("document.documentElement.scrollWidth <= 420")
	p.Look("narrow")
}

// testHostile shows a profile whose names try to be markup and script.
func testHostile(t *testing.T, browser context.Context) {
	p := open(t, browser, hostileData())
	p.Want("window.hacked === undefined")
	p.Want("document.querySelectorAll('main img, main iframe').length === 0")
	p.Want(unfoldAll)
	p.Settle()
	p.Press("/script")
	for _, cell := range []string{"tbody td"} {
		p.Want("document.querySelectorAll('.heat " + cell + "').forEach(e => e.dispatchEvent(new MouseEvent('mouseover', {bubbles: true}))) === undefined")
	}
	p.Want("window.hacked === undefined")
}

// testLarge measures a report of 10,000 bins. It only reports times, and
// fails where they are out of all proportion.
func testLarge(t *testing.T, browser context.Context) {
	p := open(t, browser, largeData(10000))
	p.Press("/")
	const measure = `(async query => {
		const field = document.getElementById("search"), frame = () => new Promise(requestAnimationFrame);
		const begin = performance.now();
		field.value = query;
		field.dispatchEvent(new Event("input"));
		await frame(); await frame();
		return performance.now() - begin;
	})`
	search := func(query string) time.Duration {
		ms, err := chromedp.Run(p.Ctx, chromedp.Evaluate[float64](measure+"('"+query+"')", chromedp.EvalAwaitPromise))
		if err != nil {
			t.Fatal(err)
		}
		return time.Duration(ms * float64(time.Millisecond))
	}
	first, again, none, cleared := search("s3 l4"), search("k2"), search("no such bin"), search("")
	t.Logf("10,000 bins: loaded in %v, searched in %v, then %v, nothing found in %v, cleared in %v", p.Load, first, again, none, cleared)
	if p.Load > browsertest.Patience || first > browsertest.Patience {
		t.Errorf("loaded in %v, searched in %v", p.Load, first)
	}
	p.Look("large")
}
