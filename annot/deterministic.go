package annot

import "go/token"

// A Deterministic is the line of a sidecar that says whether the random numbers, the map orders and the
// clock of a package follow from the input of a run.
type Deterministic struct {
	Pos token.Position
	On  bool
}

// deterministic parses the line "deterministic on" or "deterministic off".
func (p *sidecarParser) deterministic(s span, args []span) {
	const usage = "write deterministic on or deterministic off"
	switch {
	case len(args) != 1:
		p.errorf(s.lo, usage, "a deterministic line takes one word")
	case p.text(args[0]) != "on" && p.text(args[0]) != "off":
		p.errorf(args[0].lo, usage, "%s is neither on nor off", p.text(args[0]))
	case !p.inPackage(s):
		return // inPackage has reported the error
	case p.pkg.Deterministic != nil:
		p.errorf(s.lo, "leave one out", "package %s has two deterministic lines", p.pkg.Path)
	default:
		p.pkg.Deterministic = &Deterministic{p.position(s.lo), p.text(args[0]) == "on"}
	}
}
