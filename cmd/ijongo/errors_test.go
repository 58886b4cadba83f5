package main

import (
	"fmt"
	"go/token"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/annot"
)

func TestWarningsDoNotHideAnError(t *testing.T) {
	var list annot.Errors
	for line := 1; line <= 30; line++ {
		list = append(list, &annot.Error{Pos: token.Position{Filename: "f", Line: line}, Msg: "m", Warning: line < 30})
	}
	list[29].Msg, list[29].Hint = strings.Repeat("ü", 1e6), "hint"
	got := message(fmt.Errorf("building: %w", list))
	lines := strings.Split(got, "\n")
	if len(lines) != 11 || len(got) > 2*maxErrorSize || lines[0] != "building: f:1: warning: m" ||
		!strings.HasPrefix(lines[9], "f:30: ü") || !strings.HasSuffix(lines[9], "ü (hint)") || lines[10] != "and 20 more warnings" {
		t.Errorf("got %.3000s", got)
	}
}
