//go:build browser

package coverpage

import (
	"bytes"
	"context"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/ijongo/ijongo/cmd/internal/report/web/browsertest"
)

// open shows the report of d.
func open(t *testing.T, browser context.Context, d Data, setUp ...chromedp.Action[chromedp.Void]) *browsertest.Tab {
	t.Helper()
	var page bytes.Buffer
	if err := Write(&page, d); err != nil {
		t.Fatal(err)
	}
	return browsertest.Open(t, browser, page.Bytes(), setUp...)
}

// unfoldAll opens everything that folds, for a screenshot.
const unfoldAll = "document.querySelectorAll('details').forEach(d => d.open = true); true"

// TestBrowser uses the report as people do. One browser serves all of it: to
// start one takes longer than the rest.
func TestBrowser(t *testing.T) {
	browser := browsertest.Start(t)
	for _, test := range []struct {
		name string
		run  func(*testing.T, context.Context)
	}{
		{"Search", testSearch},
		{"OnlyHoles", testOnlyHoles},
		{"Keys", testKeys},
		{"HeatMap", testHeatMap},
		{"Axes", testAxes},
		{"Theme", testTheme},
		{"Charts", testCharts},
		{"WithoutScript", testWithoutScript},
		{"Narrow", testNarrow},
		{"Hostile", testHostile},
		{"Large", testLarge},
	} {
		t.Run(test.name, func(t *testing.T) { test.run(t, browser) })
	}
}
