package page

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/ijongo/ijongo/cmd/internal/command/explain"
)

// The measures of a figure, in pixels.
const (
	margin     = 32 // left of the boxes, for the edge that closes the cycle
	padding    = 10 // within a box
	lineHeight = 18
	edgeHeight = 40
	shaftX     = margin + 24
)

// pixels returns the most that some characters take.
func pixels(characters int) int { return (15*characters + 1) / 2 }

// A figure is the layout of a cycle's picture.
type figure struct {
	Title         string
	Notes         []string
	Width, Height int
	Boxes         []box
}

type point struct{ X, Y int }

// A box is a transaction with the edge that leaves it.
type box struct {
	explain.Box
	point
	Width, Height int
	Row           int // of the timeline, or -1

	Head  point // like its Lines, relative to the box
	Lines []boxLine

	Shaft, Tip string // SVG paths
	Label      point
}

type boxLine struct {
	explain.BoxOp
	point
}

// Figure returns that of the report's cycle, or nil.
func (p *page) Figure() *figure {
	picture := p.Picture()
	if picture == nil {
		return nil
	}
	f := &figure{Title: picture.Title, Notes: picture.Notes, Height: 1}
	for i, t := range picture.Boxes {
		b := box{Box: t, point: point{margin, f.Height}, Width: pixels(picture.Width) + 2*padding, Row: p.rowOfOperation(t.Number), Head: point{padding, lineHeight}}
		for j, o := range t.Ops {
			b.Lines = append(b.Lines, boxLine{o, point{padding, (j + 2) * lineHeight}})
		}
		b.Height = (len(t.Ops)+1)*lineHeight + padding
		b.connect(i == len(picture.Boxes)-1)
		label := pixels(utf8.RuneCountInString(t.Next.Kind + " " + t.Next.Why))
		f.Boxes, f.Width, f.Height = append(f.Boxes, b), max(f.Width, b.X+b.Width+1, b.Label.X+label), b.Y+b.Height+edgeHeight
	}
	return f
}

// connect lays out the edge to the next box, or from the last one back to the first.
func (b *box) connect(last bool) {
	bottom := b.Y + b.Height
	b.Label = point{shaftX + padding, bottom + edgeHeight/2 + 2}
	if last {
		b.Shaft = fmt.Sprintf("M%d %d v%d H%d V%d H%d", shaftX, bottom, edgeHeight-padding, margin/4, lineHeight-3, margin-2)
		b.Tip = fmt.Sprintf("M%d %d l-7 -3.5 v7 z", margin-2, lineHeight-3)
		return
	}
	b.Shaft = fmt.Sprintf("M%d %d v%d", shaftX, bottom, edgeHeight-2)
	b.Tip = fmt.Sprintf("M%d %d l-3.5 -7 h7 z", shaftX, bottom+edgeHeight-2)
}

// rowOfOperation returns the row of the timeline at which an operation of a workload ends, or -1.
func (p *page) rowOfOperation(number int) int {
	if p.Run == nil || p.OtherCycle {
		return -1
	}
	prefix := fmt.Sprintf("#%d ", number)
	return slices.IndexFunc(p.Run.Rows.Text, func(i int) bool {
		text := p.Run.Texts.List[i] // other workloads have the same numbers
		return strings.HasPrefix(text, prefix) && strings.Contains(p.Text, "\n"+text)
	})
}
