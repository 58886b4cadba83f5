package scaffold

import (
	"go/types"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
)

// A constructor is a function of a library that may make one participant of its protocol.
type constructor struct {
	*types.Func
	result  types.Type
	links   []link // what it takes from the network
	hasPeer bool   // it takes the address of one peer
	isWired bool   // it takes a link, a stub or a directory, so a call says more than a TODO would
	rank    []int
}

// constructors returns those that a harness can call, the most promising first. That is the one whose result has the
// most methods, where a link and streams count double each.
func (l *Library) constructors() (all []constructor) {
	for _, f := range objectsOf[*types.Func](l.pkg.Types) {
		result, _, _ := madeFirst(f)
		if result == nil || !l.canSpell(result) || !l.canCall(f) {
			continue
		}
		c := constructor{Func: f, result: result}
		trial := l.newDraft(1)
		s := trial.construct(c, client, "lib")
		c.links = s.links
		c.hasPeer = s.hasPeer
		given := len(s.links) + len(trial.stubs) + s.paths
		c.isWired = given > 0
		score := ownMethods(result, declared(result).Obj().Pkg())
		if len(c.links) > 0 {
			score *= 2
			if l.hasStream(c, client) || l.hasStream(c, server) {
				score *= 2
			}
		}
		c.rank = []int{score, min(given, 1), -s.gaps, -len(f.Name())}
		if score > 0 && slices.Contains(l.own, declared(result).Obj().Pkg().Path()) {
			all = append(all, c)
		}
	}
	slices.SortStableFunc(all, func(a, b constructor) int { return slices.Compare(b.rank, a.rank) })
	// A constructor that builds on what another makes of a link gives way to that one, since a stub would replace the protocol.
	// The shortest name is that of the usual way.
	best := 0
	for i, c := range all {
		if len(all[0].links) == 0 && c.feeds(all[0]) && (best == 0 || len(c.Name()) < len(all[best].Name())) {
			best = i
		}
	}
	if best > 0 {
		all[0], all[best] = all[best], all[0]
	}
	return all
}

// feeds reports whether c makes an argument of another constructor from a link.
func (c constructor) feeds(other constructor) bool {
	isResult := func(v *types.Var) bool { return types.Identical(c.result, v.Type()) }
	return len(c.links) > 0 && slices.ContainsFunc(requiredParams(other.Func), isResult)
}

// madeFirst is like made, but also accepts other results between the first and an error if f takes a link, as the
// function for a handshake may have.
func madeFirst(f *types.Func) (t types.Type, others int, fails bool) {
	out := f.Signature().Results()
	isHandshake := out.Len() > 2 && is(out.At(out.Len()-1).Type(), "error") && takesLink(f)
	if !isHandshake || f.Signature().TypeParams() != nil || !f.Exported() {
		t, fails = made(f)
		return t, 0, fails
	}
	if n := declared(out.At(0).Type()); n == nil || !n.Obj().Exported() {
		return nil, 0, false
	}
	return out.At(0).Type(), out.Len() - 2, true
}

func takesLink(f *types.Func) bool {
	return slices.ContainsFunc(requiredParams(f), func(v *types.Var) bool { return linkOf(v.Type()) != "" })
}

// wrapperOf returns the function that makes a value of an interface from nothing but a link, as a codec does, or nil.
func (l *Library) wrapperOf(t types.Type) *types.Func {
	if !types.IsInterface(t) || declared(t) == nil {
		return nil
	}
	for _, f := range objectsOf[*types.Func](l.pkg.Types) {
		result, fails := made(f)
		if result != nil && !fails && len(requiredParams(f)) == 1 && takesLink(f) && types.AssignableTo(result, t) {
			return f
		}
	}
	return nil
}

// canCall reports whether a harness can write some value for each parameter of f.
func (l *Library) canCall(f *types.Func) bool {
	return !slices.ContainsFunc(requiredParams(f), func(v *types.Var) bool {
		needsLiteral := gocode.Is[*types.Struct](v.Type()) || gocode.Is[*types.Array](v.Type())
		return needsLiteral && !l.canSpell(v.Type()) || is(v.Type().Underlying(), "unsafe.Pointer")
	})
}

// requiredParams returns the parameters of f, without a variadic one.
func requiredParams(f *types.Func) []*types.Var {
	params := slices.Collect(f.Signature().Params().Variables())
	if f.Signature().Variadic() {
		return params[:len(params)-1]
	}
	return params
}

// hiddenName matches an unexported name after the qualifier of canSpell, and a literal type, which may have such names.
var hiddenName = regexp.MustCompile(`#\.\P{Lu}|(struct|interface)\{[^}]`)

// canSpell reports whether the harness may name all that a type consists of.
func (l *Library) canSpell(t types.Type) bool {
	mayImport := true
	text := types.TypeString(t, func(p *types.Package) string {
		if i := strings.LastIndex("/"+p.Path()+"/", "/internal/"); i >= 0 {
			mayImport = mayImport && i > 0 && strings.HasPrefix(l.module+"/", p.Path()[:i])
		}
		return "#"
	})
	return mayImport && !hiddenName.MatchString(text)
}
