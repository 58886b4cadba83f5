package story

import "strings"

// lanes draws the lines of the machines.
type lanes struct {
	at    []int  // the column of each
	names string // of the machines, each above its line, and as wide as all lanes
}

func newLanes(machines []string) *lanes {
	l := new(lanes)
	for _, name := range machines {
		width := max(4, len(name)+2)
		l.at = append(l.at, len(l.names)+len(name)/2)
		l.names += name + strings.Repeat(" ", width-len(name))
	}
	return l
}

// draw returns the lines of the machines with what happens in a row.
func (l *lanes) draw(row *Row) string {
	cells := []rune(strings.Repeat(" ", len(l.names)))
	for _, at := range l.at {
		cells[at] = '│'
	}
	switch row.Kind {
	case Message, Lost:
		l.arrow(cells, row)
	case Belief:
		cells[l.at[row.Machine]] = '●'
	case Log, Act:
		if row.Machine >= 0 {
			cells[l.at[row.Machine]] = '○'
		}
	case Violated:
		if row.Machine >= 0 {
			cells[l.at[row.Machine]] = '✗'
		}
	}
	return string(cells)
}

// arrow draws a message: ├──┼──►│, or ├──┼──x│ if it never arrives, or ↺ if it is for its sender.
func (l *lanes) arrow(cells []rune, row *Row) {
	from, to := l.at[row.Machine], l.at[row.To]
	step, start, tip := 1, '├', '►'
	switch {
	case from == to:
		cells[from] = '↺'
		return
	case to < from:
		step, start, tip = -1, '┤', '◄'
	}
	if row.Kind == Lost {
		tip = 'x'
	}
	for at := from + step; at != to; at += step {
		if cells[at] == '│' {
			cells[at] = '┼'
		} else {
			cells[at] = '─'
		}
	}
	cells[from], cells[to-step] = start, tip
}
