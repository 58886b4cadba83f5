//go:build browser

package browsertest

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/ijongo/ijongo/internal/base/testhost"
)

var screenshots = flag.String("screenshots", "", "write screenshots of the pages into this `folder`")

// Patience is how long the browser may take for one thing, on a busy machine.
const Patience = 2 * time.Minute

// The size of the window.
const Width, Height = 1360, 900

// Start starts Chromium without a window, for the whole test. The test is skipped with -short.
func Start(t *testing.T) context.Context {
	t.Helper()
	if testing.Short() {
		t.Skip("a browser is slow to start")
	}
	path := ""
	for _, name := range []string{"chromium", "chromium-browser", "google-chrome"} {
		if found, err := exec.LookPath(name); err == nil {
			path = found
			break
		}
	}
	if path == "" {
		testhost.Lacks(t, "no chromium in PATH (Debian's package chromium has it)")
	}
	options := append(chromedp.DefaultExecAllocatorOptions[:],
		chromedp.ExecPath(path), chromedp.NoSandbox, chromedp.DisableGPU, chromedp.UserDataDir(t.TempDir()), chromedp.WindowSize(Width, Height),
		chromedp.Flag("disable-quic", true), chromedp.Flag("disable-component-update", true))
	ctx, cancel := chromedp.NewExecAllocator(context.Background(), options...)
	t.Cleanup(cancel)
	ctx, cancel = chromedp.NewContext(ctx)
	t.Cleanup(cancel)
	ctx, cancel = context.WithTimeout(ctx, 5*Patience) // for all
	t.Cleanup(cancel)
	if err := chromedp.Do(ctx, chromedp.Navigate("about:blank")); err != nil {
		t.Fatal(err)
	}
	return ctx
}

// A Tab shows one page, and notes what it must not do.
type Tab struct {
	*testing.T
	Ctx  context.Context
	path string
	Load time.Duration

	mu     sync.Mutex
	faults []string // errors on the console, requests other than that of the page
}

// Open writes a page to a file and shows it. Whatever is wrong with it on the
// console or the network fails the test at its end. Before it is loaded,
// setUp is run.
func Open(t *testing.T, browser context.Context, page []byte, setUp ...chromedp.Action[chromedp.Void]) *Tab {
	t.Helper()
	ctx, cancel := chromedp.NewContext(browser)
	t.Cleanup(cancel)
	tab := &Tab{T: t, Ctx: ctx, path: filepath.Join(t.TempDir(), "page.html")}
	if err := chromedp.Listen(ctx, tab.note); err != nil {
		t.Fatal(err)
	}
	if _, err := chromedp.Call(ctx, network.Enable, network.EnableParams{}); err != nil {
		t.Fatal(err)
	}
	tab.Do(setUp...)
	tab.Show(page)
	t.Cleanup(func() {
		for _, fault := range tab.faults {
			t.Error(fault)
		}
	})
	return tab
}

// Show replaces the page. That takes less time than another tab.
func (t *Tab) Show(page []byte) {
	t.Helper()
	if err := os.WriteFile(t.path, page, 0o644); err != nil {
		t.Fatal(err)
	}
	begin := time.Now()
	t.Do(chromedp.Navigate("file://" + t.path))
	t.Load = time.Since(begin)
}

func (t *Tab) note(event any) {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch e := event.(type) {
	case *network.EventRequestWillBeSent:
		if e.Request.URL != "file://"+t.path {
			t.faults = append(t.faults, "request: "+e.Request.URL)
		}
	case *runtime.EventExceptionThrown:
		t.faults = append(t.faults, "exception: "+e.ExceptionDetails.Text+" "+e.ExceptionDetails.Exception.Description)
	case *log.EventEntryAdded: // such as what the page's policy has refused
		if e.Entry.Level == log.EntryLevelError {
			t.faults = append(t.faults, "log: "+e.Entry.Text)
		}
	case *runtime.EventConsoleAPICalled:
		t.faults = append(t.faults, fmt.Sprintf("console: %s", e.Args[0].Value))
	}
}

// Do runs actions of the browser.
func (t *Tab) Do(actions ...chromedp.Action[chromedp.Void]) {
	t.Helper()
	if err := chromedp.Do(t.Ctx, actions...); err != nil {
		t.Fatal(err)
	}
}

// Eval is the value of an expression of JavaScript.
func Eval[V any](t *Tab, expression string) V {
	t.Helper()
	v, err := chromedp.Run(t.Ctx, chromedp.Evaluate[V](expression))
	if err != nil {
		t.Fatalf("%s: %v", expression, err)
	}
	return v
}

// Press types keys into what has the focus, and waits until the page has drawn
// what they do. Unlike chromedp.KeyEvent it types no character where the page
// has taken the key for itself, as a browser does.
func (t *Tab) Press(keys string) {
	t.Helper()
	for _, r := range keys {
		k := kb.Keys[r]
		if k == nil {
			t.Fatalf("no key for %q", r)
		}
		event := input.DispatchKeyEventParams{Type: kb.KeyDown, Key: k.Key, Code: k.Code, Text: k.Text, WindowsVirtualKeyCode: k.Windows}
		for _, event.Type = range []input.DispatchKeyEventType{kb.KeyDown, kb.KeyUp} {
			if _, err := chromedp.Call(t.Ctx, input.DispatchKeyEvent, event); err != nil {
				t.Fatal(err)
			}
			event.Text = ""
		}
	}
	t.Settle()
}

// Drag presses the mouse's button at one point of the window, and releases it at another.
func (t *Tab) Drag(from, to [2]float64) {
	t.Helper()
	t.mouse(input.DispatchMouseEventParams{Type: input.DispatchMouseEventTypeMousePressed, Button: input.MouseButtonLeft, ClickCount: 1}, from)
	t.mouse(input.DispatchMouseEventParams{Type: input.DispatchMouseEventTypeMouseMoved, Button: input.MouseButtonLeft, Buttons: 1}, to)
	t.mouse(input.DispatchMouseEventParams{Type: input.DispatchMouseEventTypeMouseReleased, Button: input.MouseButtonLeft, ClickCount: 1}, to)
}

// Click clicks at a point of the window.
func (t *Tab) Click(at [2]float64) {
	t.Helper()
	t.Drag(at, at)
}

// Hover moves the mouse to a point of the window.
func (t *Tab) Hover(at [2]float64) {
	t.Helper()
	t.mouse(input.DispatchMouseEventParams{Type: input.DispatchMouseEventTypeMouseMoved}, at)
}

// Wheel turns the mouse's wheel at a point of the window, down by some pixels.
func (t *Tab) Wheel(at [2]float64, down float64) {
	t.Helper()
	const sideways = 1e-6 // the browser wants both, and 0 would be left out
	t.mouse(input.DispatchMouseEventParams{Type: input.DispatchMouseEventTypeMouseWheel, DeltaX: sideways, DeltaY: down}, at)
}

func (t *Tab) mouse(event input.DispatchMouseEventParams, at [2]float64) {
	t.Helper()
	event.X, event.Y = at[0], at[1]
	if _, err := chromedp.Call(t.Ctx, input.DispatchMouseEvent, event); err != nil {
		t.Fatal(err)
	}
	if event.Type != input.DispatchMouseEventTypeMousePressed && event.Buttons == 0 {
		t.Settle()
	}
}

// Settle waits until the page has drawn what has changed.
func (t *Tab) Settle() {
	t.Helper()
	const twoFrames = "new Promise(done => requestAnimationFrame(() => requestAnimationFrame(() => done(true))))"
	if _, err := chromedp.Run(t.Ctx, chromedp.Evaluate[bool](twoFrames, chromedp.EvalAwaitPromise)); err != nil {
		t.Fatal(err)
	}
}

// Want fails the test if an expression of JavaScript is not true.
func (t *Tab) Want(expression string) {
	t.Helper()
	if !Eval[bool](t, expression) {
		t.Errorf("not true: %s", expression)
	}
}

// Await waits until an expression of JavaScript is true.
func (t *Tab) Await(expression string) {
	t.Helper()
	if _, err := chromedp.Run(t.Ctx, chromedp.Poll[bool](expression, chromedp.WithPollingTimeout(Patience))); err != nil {
		t.Fatalf("%s: %v", expression, err)
	}
}

// Look writes a screenshot of the page, if they are asked for: of all of it
// if it is not too long, in a window that is as high, because what is out of
// sight is not drawn.
func (t *Tab) Look(name string) {
	t.Helper()
	if *screenshots == "" {
		return
	}
	wide, high := Eval[int64](t, "innerWidth"), Eval[int64](t, "document.documentElement.scrollHeight")
	t.Do(chromedp.EmulateViewport(wide, min(high, 6000)))
	t.Settle()
	t.Capture(name)
	t.Do(chromedp.EmulateViewport(wide, Height))
	t.Settle()
}

// Capture writes a screenshot of the window, if they are asked for.
func (t *Tab) Capture(name string) {
	t.Helper()
	if *screenshots == "" {
		return
	}
	image, err := chromedp.Run(t.Ctx, chromedp.CaptureScreenshot())
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(*screenshots, name+".png"), image, 0o644); err != nil {
		t.Fatal(err)
	}
}

// WithoutScript turns JavaScript off.
func WithoutScript(ctx context.Context, _ *chromedp.Target) (chromedp.Void, error) {
	_, err := chromedp.Call(ctx, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true})
	return chromedp.Void{}, err
}

// DarkSystem makes the system's colour scheme dark.
func DarkSystem(ctx context.Context, _ *chromedp.Target) (chromedp.Void, error) {
	_, err := chromedp.Call(ctx, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
		Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: "dark"}},
	})
	return chromedp.Void{}, err
}
