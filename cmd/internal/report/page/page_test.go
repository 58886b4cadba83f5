package page

import (
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/report/web"
	"github.com/ijongo/ijongo/cmd/internal/report/web/browsertest"
)

func TestContrast(t *testing.T) {
	style := web.Style + web.Concat(assets, "assets", "page.css")
	browsertest.CheckContrast(t, style, 4.5,
		"down bg", "paused bg", "partitioned bg", "network bg", "disk bg", "clock bg", "finding bg", "value bg", "finding l1", "value l1", "quiet l1", "accent l1",
		"ink state0", "on-dark state1", "ink state2", "ink state3", "ink state4", "ink state5")
	browsertest.CheckContrast(t, style, 3, "ok bg", "unknown bg", "rejected bg")
}
