package determine

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/types/typeutil"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// editImportedName handles the use of a name, if it is a function or a variable of another package.
func (e *editor) editImportedName(x ast.Expr, obj types.Object) {
	isTopLevel := obj != nil && obj.Pkg() != nil && obj.Parent() == obj.Pkg().Scope()
	if !isTopLevel || obj.Pkg() == e.Types {
		return
	}
	if _, isType := obj.(*types.TypeName); isType {
		return
	}
	text := e.replacement(x, obj)
	if text == "" {
		e.unreplaced(x, obj)
		return
	}
	e.Replace(e.offset(x.Pos()), e.offset(x.End()), text)

	// That may have been the last use of the import, and an unused import does not compile.
	qualifier := strings.TrimSuffix(types.ExprString(x), obj.Name())
	use := qualifier + anyValue[obj.Pkg().Name()]
	e.importUses = ordered.Add(e.importUses, use)
}

// anyValue names an arbitrary value in each package whose uses are replaced, for a declaration "var _ = time.Now".
var anyValue = map[string]string{"rand": "Int", "time": "Now", "expvar": "Get", "uuid": "New", "maps": "Clone[map[struct{}]struct{}]"}

func fullName(obj types.Object) string {
	if fn, ok := obj.(*types.Func); ok {
		return fn.FullName()
	}
	return obj.Pkg().Path() + "." + obj.Name()
}

func shortName(obj types.Object) string { return obj.Pkg().Name() + "." + obj.Name() }

// placeOfUse declares the seeded.Place for the use x of an imported name, and returns the name of its variable.
func (e *editor) placeOfUse(x ast.Expr, obj types.Object, h Hazard) string {
	warnsOutsideRun := h.Remedy == moveIntoRun
	if warnsOutsideRun && e.isSeed() {
		// A seed may be computed outside a run, because during a run the generator ignores its seed.
		h = noHazard
	}
	return e.newPlace(x.Pos(), shortName(obj), h.named(shortName(obj)))
}

// replacement returns the text that replaces the use of an imported name, such as "ijongo_p0.Now" for time.Now.
// It returns "" if the use stays as it is. Each place gets the hazard that remains after the edit.
func (e *editor) replacement(x ast.Expr, obj types.Object) string {
	name := obj.Name()
	place := func(h Hazard) string { return e.placeOfUse(x, obj, h) }
	if text := mapFuncs[fullName(obj)]; text != "" {
		return e.declareNext(strings.Replace(text, "PLACE", place(equalKeys), 1))
	}
	switch fullName(obj) {
	case "time.Now":
		if !e.RealClock {
			h := earlyTime
			// A real time.Time from outside a run counts as the start of each run, so it is mostly harmless.
			// A number that was taken from it, as by time.Now().Unix(), cannot be corrected like that.
			h.Doubtful = !e.isTakenApart(x)
			if e.code != nil && e.code.lastingTimes[x.End()] {
				return e.declareNext("var NAME = " + place(h) + ".Lasting()")
			}
			return place(h) + ".Now"
		}
	case "time.Since", "time.Until", "time.Sleep":
		if !e.RealClock {
			return place(foreignTime) + "." + name
		}
	case "crypto/rand.Read", "crypto/rand.Text":
		return place(earlyNumber) + ".Crypto()." + name
	case "crypto/rand.Reader":
		if !e.isWritten(x) { // a call cannot be assigned to
			return place(earlyNumber) + ".Crypto().Reader()"
		}
	case "uuid.New", "uuid.NewV4":
		return e.declareNext(strings.Replace(uuidFunc, "PLACE", place(earlyNumber), 1))
	case "math/rand.New", "math/rand.NewSource":
		return e.generators(x, place(oldGenerator)) + name
	case "math/rand/v2.New":
		if e.makesPrivateGenerator(e.callOf(x)) {
			return e.generators(x, place(oldGenerator)) + "New2"
		}
	case "math/rand/v2.N":
		return e.declareNext("func NAME[T ijongo_seeded.Integer](n T) T { return ijongo_seeded.N(" + place(earlyNumber) + ", n) }")
	case "expvar.NewInt", "expvar.NewFloat", "expvar.NewMap", "expvar.NewString", "expvar.Publish":
		if e.code != nil {
			return e.publisher(x, name)
		}
	default: // a function such as rand.Intn becomes the method of the same name
		method, isRand := globalGenerators[obj.Pkg().Path()]
		if isRand && IsMethodOfRand(obj.Pkg(), name) {
			return place(earlyNumber) + method + name
		}
	}
	return ""
}

// uuidFunc returns random bytes with the version and the variant that RFC 9562 gives a random UUID.
const uuidFunc = `func NAME() (u ijongo_uuid.UUID) { PLACE.Crypto().Read(u[:]); u[6] = u[6]&0x0f | 0x40; u[8] = u[8]&0x3f | 0x80; return u }`

// globalGenerators has, for each package, the call of a place's method that replaces the package's global generator.
var globalGenerators = map[string]string{"math/rand": ".Rand1().", "math/rand/v2": ".Rand2()."}

// IsMethodOfRand reports whether a package has a type Rand with an exported method of that name.
func IsMethodOfRand(p *types.Package, name string) bool {
	obj := p.Scope().Lookup("Rand")
	if obj == nil {
		return false
	}
	method, _, _ := types.LookupFieldOrMethod(types.NewPointer(obj.Type()), true, p, name)
	return method != nil && method.Exported()
}

// calls reports whether n is a call of one of the functions, which are given by their full names.
func (p *Package) calls(n ast.Node, functions ...string) bool {
	call, ok := n.(*ast.CallExpr)
	if !ok || call == nil { // n may be a nil result of callOf
		return false
	}
	fn := typeutil.StaticCallee(p.Info, call)
	return fn != nil && slices.Contains(functions, fn.FullName())
}

// isTakenApart reports whether a method is called on the result of the visited function, as in time.Now().Unix().
func (e *editor) isTakenApart(function ast.Expr) bool {
	_, isSelected := e.grandparent().(*ast.SelectorExpr)
	return isSelected && e.callOf(function) != nil
}

// isSeed reports whether the visited node is a part of a generator's seed.
func (e *editor) isSeed() bool {
	return slices.ContainsFunc(e.parents, func(n ast.Node) bool {
		return e.calls(n, "math/rand.NewSource", "math/rand.Seed", "(*math/rand.Rand).Seed") || e.makesPrivateGenerator(n)
	})
}

// makesPrivateGenerator reports whether a node is like rand.New(rand.NewPCG(a, b)), whose source nothing can seed again.
func (e *editor) makesPrivateGenerator(n ast.Node) bool {
	return e.calls(n, "math/rand/v2.New") && e.calls(n.(*ast.CallExpr).Args[0], privateSources...)
}

var privateSources = []string{"math/rand/v2.NewPCG", "math/rand/v2.NewChaCha8"}
