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
		result, _ := made(f)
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
	return all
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
