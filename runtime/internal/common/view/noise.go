package view

import (
	"fmt"
	"strings"
)

// This file decides what is noise, from the reports of simple runs.

// evidence has masks, and the reason for each.
type evidence map[string]string

func (e evidence) names() []string {
	names := Set{}
	for name := range e {
		names[name] = true
	}
	return names.Sorted()
}

// A history is what the runs have shown of a path or a field. A counter that is zero all the time cannot differ,
// so only the runs in which it has a value say anything about it.
type history struct {
	filled int
	noise  []Noise  // the first of each run that has some
	lost   []Scalar // of all its noise
}

const leastNoisyRuns = 2

// isNoisy reports whether it has differed in three quarters of its runs.
func (h *history) isNoisy() bool {
	return len(h.noise) >= leastNoisyRuns && 4*len(h.noise) >= 3*h.filled && !h.isSent()
}

// isSent reports whether what has differed was mostly the value that one argument had sent last, or nearly
// always a value that any call had sent.
func (h *history) isSent() bool {
	runs, values := map[string]int{}, map[string]Set{}
	for _, n := range h.noise {
		for _, source := range n.Sources {
			if runs[source]++; values[source] == nil {
				values[source] = Set{}
			}
			values[source][n.Was] = true
		}
	}
	for source, n := range runs {
		isBool := values[source]["true"] || values[source]["false"]
		if isBool && 10*n >= 9*len(h.noise) || !isBool && len(values[source]) > 1 && 4*n >= 3*len(h.noise) {
			return true
		}
	}
	return h.losesSentValues()
}

// reasons completes "it differs", by the name of a change.
var reasons = map[Change]string{
	Time: "over time", Machines: "between machines", Leader: "with the leader", Rolling: "after a restart", Stop: "after a restart",
	Kill: "after a kill", PowerCut: "after a power cut",
}

func (h *history) String() string {
	first := h.noise[0]
	return fmt.Sprintf("differed in %d of %d runs; %s: %.30s, then %.30s", len(h.noise), h.filled, reasons[first.By], first.Was, first.Is)
}

// histories sums up the runs by some name of a spot. Only the noise that a function accepts counts.
func (l *Learner) histories(name func(Spot) string, counts func(Noise) bool) map[string]*history {
	all := map[string]*history{}
	for _, r := range l.reports {
		filled, noise := Set{}, map[string]Noise{}
		for _, s := range r.Filled {
			filled[name(s)] = true
		}
		for _, n := range r.Noise {
			if key := name(Spot{n.Path, n.Field()}); noise[key].By == 0 && counts(n) {
				filled[key], noise[key] = true, n
			}
		}
		for key := range filled {
			if all[key] == nil {
				all[key] = new(history)
			}
			h := all[key]
			if h.filled++; noise[key].By != 0 {
				h.noise = append(h.noise, noise[key])
			}
		}
		for _, n := range r.Noise {
			if counts(n) {
				h := all[name(Spot{n.Path, n.Field()})]
				h.lost = append(h.lost, n.Scalars...)
			}
		}
	}
	return all
}

func byPath(s Spot) string     { return s.Path }
func byElements(s Spot) string { return withoutKeys(s.Path) }
func byMethod(s Spot) string   { return methodOf(s.Path) }

// methodOf returns the beginning of a path, such as "Status()".
func methodOf(path string) string { return path[:strings.IndexByte(path, ')')+1] }

// mayBeNoise leaves out what calls have sent, errors in place of values, and missing answers.
func mayBeNoise(n Noise) bool { return !n.Data && !n.Failed && !n.Silent }

// masks returns what is noise.
func (l *Learner) masks() evidence {
	masks := evidence{}
	add := func(all map[string]*history) {
		for name, h := range all {
			if h.isNoisy() {
				masks[name] = h.String()
			}
		}
	}
	// A key that nearly all runs have, such as "requests" in a map of statistics, is like a field.
	elements := l.histories(byElements, mayBeNoise)
	for path, h := range l.histories(byPath, mayBeNoise) {
		if h.isNoisy() && 4*h.filled >= 3*elements[withoutKeys(path)].filled {
			masks[path] = h.String()
		}
	}
	add(l.histories(byElements, func(n Noise) bool { return mayBeNoise(n) && masks[n.Path] == "" }))
	l.addRelatives(masks, elements)
	for _, r := range l.reports {
		for _, path := range r.Unset {
			delete(masks, path)
			delete(masks, withoutKeys(path))
		}
	}
	// If data changes from one view to the next, the method that shows it does not only read.
	add(l.histories(byMethod, func(n Noise) bool { return n.By == Time && !mayBeNoise(n) && !n.Silent }))
	l.addWriters(masks)
	return fit(masks)
}

// addRelatives masks a field that is noise in other methods at the paths whose own runs say too little.
//
// If one type holds both data and counters, only the path tells them apart. So a path that has been steady is
// masked only if it ends like a noisy one, as with ".Cluster.Leader": the runs may have had few replicated objects.
func (l *Learner) addRelatives(masks evidence, elements map[string]*history) {
	noisyIn, noisyEnds, spots := map[string]Set{}, map[Spot]bool{}, l.Spots
	for _, r := range l.reports {
		spots = append(spots[:len(spots):len(spots)], r.Filled...)
		for _, n := range r.Noise {
			if masks[withoutKeys(n.Path)] == "" {
				continue
			}
			if noisyIn[n.Field()] == nil {
				noisyIn[n.Field()] = Set{}
			}
			noisyIn[n.Field()][n.Method], noisyEnds[Spot{endOf(n.Path), n.Field()}] = true, true
		}
	}
	for _, s := range spots {
		path, methods := withoutKeys(s.Path), noisyIn[s.Field]
		h := elements[path]
		if h == nil {
			h = new(history)
		}
		isSteady := h.filled >= leastNoisyRuns && 2*len(h.noise) < h.filled
		hasDiffered := len(h.noise) > 0 && len(h.noise[0].Sources) == 0
		isRelated := noisyEnds[Spot{endOf(path), s.Field}] || !isSteady && (len(methods) > 1 || len(methods) == 1 && hasDiffered)
		if isRelated && !h.isSent() && masks[path] == "" {
			masks[path] = fmt.Sprintf("too few runs had it differ, but %s is noise in %s", s.Field, methods.Sorted()[0])
		}
	}
}

// endOf returns the last two fields of a path, or the path if it has fewer.
func endOf(path string) string {
	path = withoutKeys(path)
	if fields := strings.Split(path[len(methodOf(path)):], "."); len(fields) > 2 {
		return strings.Join(fields[len(fields)-2:], ".")
	}
	return path
}

// addWriters masks the methods that are only named as if they moved the leader.
func (l *Learner) addWriters(masks evidence) {
	runs := map[string]int{}
	for _, r := range l.reports {
		for method := range SetOf(r.Writers) {
			if runs[method]++; runs[method] >= leastNoisyRuns && 3*runs[method] >= l.Runs() {
				masks[method+"()"] = fmt.Sprintf("it stored its arguments in %d of %d runs, so it does not just move the leader", runs[method], l.Runs())
			}
		}
	}
}

// fit leaves out the masks that a wider one covers. If the rest is too much for a file, it masks whole methods,
// beginning with the one that has most.
func fit(masks evidence) evidence {
	for {
		size, count, most := 0, map[string]int{}, ""
		for _, name := range masks.names() {
			method := methodOf(name)
			if name != method && masks[method] != "" || name != withoutKeys(name) && masks[withoutKeys(name)] != "" {
				delete(masks, name)
			} else if size, count[method] = size+len("mask ")+len(name), count[method]+oneIf(name != method); count[method] > count[most] {
				most = method
			}
		}
		if size <= MaxSize*3/4 || most == "" { // the user may add some
			return masks
		}
		masks[most] = fmt.Sprintf("%d of its fields are noise, which is too many to list", count[most])
	}
}
