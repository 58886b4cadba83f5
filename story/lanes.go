package story

import "strings"

// lanes draws the lines of the machines.
type lanes struct {
	at    []int // the column of each
	width int
}

func newLanes(machines []string) *lanes {
	l := new(lanes)
	for _, name := range machines {
		l.at = append(l.at, l.width+len(name)/2)
		l.width += laneWidth(name)
	}
	return l
}

// laneWidth is the room for a machine, in characters.
func laneWidth(name string) int { return max(4, len(name)+2) }

// names returns the names of the machines, each above its line.
func (l *lanes) names(machines []string) string {
	var b strings.Builder
	for _, name := range machines {
		b.WriteString(name + strings.Repeat(" ", laneWidth(name)-len(name)))
	}
	return b.String()
}

// draw returns the lines of the machines with what happens in a row.
func (l *lanes) draw(row *Row) string {
	cells := []rune(strings.Repeat(" ", l.width))
	for _, at := range l.at {
		cells[at] = '│'
	}
	switch row.Kind {
	case Message, Lost:
		l.arrow(cells, row)
	case Belief:
		cells[l.at[row.Machine]] = '●'
	case Log, Act:
		cells[l.at[row.Machine]] = '○'
	case Violated:
		if row.Machine >= 0 {
			cells[l.at[row.Machine]] = '✗'
		}
	}
	return string(cells)
}

// arrow draws a message: ├──┼──►│, or ├──┼──x│ if it never arrives.
func (l *lanes) arrow(cells []rune, row *Row) {
	from, to := l.at[row.Machine], l.at[row.To]
	step, start, tip := 1, '├', '►'
	switch {
	case from == to:
		cells[from] = '○'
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
