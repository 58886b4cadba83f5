package view

import "testing"

func TestCutPartCountsUnlessItIsMasked(t *testing.T) {
	root := new(Node)
	call := root.Add(".List()", "List()")
	call.Traits = Call
	call.Add(".Total", "Page.Total").Text = "1500"
	items := call.Add(".Items", "Page.Items")
	items.Traits = Cut
	call.SetPaths("List()")
	for mask, want := range map[string]*Node{"List().Total": items, "List().Items": nil, "Page.Items": nil, "List()": nil} {
		if got := (&Filter{Masked: Set{mask: true}}).FirstCut(root); got != want {
			t.Errorf("with the mask %s: got %+v, want %+v", mask, got, want)
		}
	}
}
