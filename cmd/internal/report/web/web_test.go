package web

import (
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/report/web/browsertest"
)

func TestContrast(t *testing.T) {
	browsertest.CheckContrast(t, Style, 4.5,
		"ink bg", "ink side", "ink faint", "ink raised", "quiet bg", "quiet side", "quiet faint", "accent bg", "accent side", "bad bg", "bad side", "bad bad-bg",
		"bg bad", "good side", "warn side", "ink l1", "ink l2", "ink l3", "on-dark l4", "on-dark l5", "ink bad-bg", "ink warn-bg")
}
