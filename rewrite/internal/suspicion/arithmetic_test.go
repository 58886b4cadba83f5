package suspicion

import (
	"fmt"
	"go/constant"
	"go/token"
	"go/types"
	"math"
	"math/big"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

type integers interface {
	int | int8 | int16 | int32 | int64 | uint | uint8 | uint16 | uint32 | uint64 | uintptr
}

type numbers interface{ integers | float32 | float64 }

// valueOf returns the value of a place that has the type N.
func valueOf[N numbers]() expr.Value {
	t := types.Universe.Lookup(fmt.Sprintf("%T", N(0))).Type()
	return expr.Value{Text: "v", Kind: expr.KindOf(t), Number: expr.NumberOf(t)}
}

// bitsOf is what generated code passes for a number.
func bitsOf[N numbers](v N) uint64 {
	if valueOf[N]().Kind == expr.Float {
		return probe.FloatValue(float64(v))
	}
	return uint64(v)
}

// compileCondition compiles a condition about the values of a place, which it calls a, b and c.
func compileCondition(t *testing.T, condition string, values ...expr.Value) (*probe.Stage, annot.Errors) {
	t.Helper()
	names := []string{"a", "b", "c"}[:len(values)]
	for _, name := range names { // each has to be used
		condition += fmt.Sprintf(" && (true || %s == %[1]s)", name)
	}
	sidecar, errs := annot.ParseSidecar("s.ijon", fmt.Appendf(nil, "ijon 1\nseq s: p(%s) if %s", strings.Join(names, ", "), condition))
	if len(errs) > 0 {
		t.Fatal(errs)
	}
	lib := types.NewPackage("example.com/lib", "lib")
	lib.Scope().Insert(types.NewConst(token.NoPos, lib, "Mask", types.Typ[types.Uint8], constant.MakeInt64(15)))
	lib.Scope().Insert(types.NewConst(token.NoPos, lib, "Step", types.Typ[types.Int], constant.MakeInt64(-20)))
	stages, errs := Compile(sidecar.Suspicions[0].Suspicion, Context{Places: []Place{{Name: "p", Package: lib, Values: values}}})
	return &stages[0], errs
}

// evaluator returns a function that evaluates a condition with the runtime.
func evaluator(t *testing.T, condition string, values ...expr.Value) func(bits ...uint64) bool {
	t.Helper()
	stage, errs := compileCondition(t, condition, values...)
	if len(errs) > 0 {
		t.Fatalf("%s: %v", condition, errs)
	}
	return func(bits ...uint64) bool {
		var p probe.Passage
		copy(p.Values[:], bits)
		return stage.Admits(&p)
	}
}

// edges returns the integers at which arithmetic goes wrong, for each width.
func edges[N integers]() (all []N) {
	for _, bit := range []int{0, 1, 3, 7, 8, 15, 16, 31, 32, 63} {
		if v := N(1) << bit; v != 0 {
			all = append(all, v-1, v, v+1, -v)
		}
	}
	return all
}

// agreesWithGo compares expressions of two operands with what Go computes for all pairs of them.
func agreesWithGo[A, B, C numbers](t *testing.T, as []A, bs []B, expressions map[string]func(A, B) C) {
	t.Helper()
	for expression, want := range expressions {
		isResult := evaluator(t, fmt.Sprintf("((%s) == c || (%[1]s) != (%[1]s) && c != c)", expression), valueOf[A](), valueOf[B](), valueOf[C]())
		for _, a := range as {
			for _, b := range bs {
				if c := want(a, b); !isResult(bitsOf(a), bitsOf(b), bitsOf(c)) {
					t.Fatalf("for a = %T(%[1]v) and b = %T(%[2]v), %s is not %v", a, b, expression, c)
				}
			}
		}
	}
}

func comparesAsGo[N numbers](t *testing.T, values []N) {
	t.Helper()
	for condition, want := range map[string]func(a, b N) bool{
		"a == b": func(a, b N) bool { return a == b }, "a != b": func(a, b N) bool { return a != b },
		"a < b": func(a, b N) bool { return a < b }, "a <= b": func(a, b N) bool { return a <= b },
		"a > b": func(a, b N) bool { return a > b }, "a >= b": func(a, b N) bool { return a >= b },
		"!(a < b)": func(a, b N) bool { return !(a < b) }, "a+1 > b-1": func(a, b N) bool { return a+1 > b-1 },
	} {
		holds := evaluator(t, condition, valueOf[N](), valueOf[N]())
		for _, a := range values {
			for _, b := range values {
				if got := holds(bitsOf(a), bitsOf(b)); got != want(a, b) {
					t.Fatalf("for a = %T(%[1]v) and b = %v, %s is %v", a, b, condition, got)
				}
			}
		}
	}
}

func testInteger[N integers](t *testing.T) {
	all := edges[N]()
	comparesAsGo(t, all)
	agreesWithGo(t, all, all, map[string]func(a, b N) N{
		"a + b": func(a, b N) N { return a + b }, "a - b": func(a, b N) N { return a - b }, "a * b": func(a, b N) N { return a * b },
		"a & b": func(a, b N) N { return a & b }, "a | b": func(a, b N) N { return a | b }, "a ^ b": func(a, b N) N { return a ^ b },
		"a &^ b": func(a, b N) N { return a &^ b }, "-a": func(a, _ N) N { return -a }, "+a - ^b": func(a, b N) N { return +a - ^b },
		"(a + b) / 7": func(a, b N) N { return (a + b) / 7 }, "a * b % 100": func(a, b N) N { return a * b % 100 },
		"a << 5 >> 2": func(a, _ N) N { return a << 5 >> 2 }, "a*2.0 + 'a'": func(a, _ N) N { return a*2.0 + 'a' },
	})
	agreesWithGo(t, all, []uint8{0, 1, 7, 8, 31, 32, 63, 64, 255}, map[string]func(N, uint8) N{
		"a << b": func(a N, b uint8) N { return a << b }, "a >> b": func(a N, b uint8) N { return a >> b },
	})
	if minusOne := ^N(0); minusOne < 0 {
		agreesWithGo(t, all, all, map[string]func(a, b N) N{
			"a / -1": func(a, _ N) N { return a / minusOne }, "a % -3": func(a, _ N) N { return a % (3 * minusOne) },
		})
	}
	agreesWithGo(t, all, all, map[string]func(a, b N) int32{"int32(a - b)": func(a, b N) int32 { return int32(a - b) }})
	agreesWithGo(t, all, all, map[string]func(a, b N) uint64{"uint64(a) + 1": func(a, _ N) uint64 { return uint64(a) + 1 }})
	agreesWithGo(t, all, all, map[string]func(a, b N) float32{"float32(a ^ b)": func(a, b N) float32 { return float32(a ^ b) }})
}

func testFloat[N float32 | float64](t *testing.T) {
	all := []N{0, N(math.Copysign(0, -1)), 0.1, 0.2, 0.3, -1.5, 1 << 24, 1 << 53, math.MaxFloat32, N(math.Inf(1)), N(math.Inf(-1)), N(math.NaN())}
	comparesAsGo(t, all)
	agreesWithGo(t, all, all, map[string]func(a, b N) N{
		"a + b": func(a, b N) N { return a + b }, "a - b": func(a, b N) N { return a - b }, "a * b": func(a, b N) N { return a * b },
		"a / b": func(a, b N) N { return a / b }, "1 / -a": func(a, _ N) N { return 1 / -a }, "a + 0.1": func(a, _ N) N { return a + 0.1 },
		"a * (7 / 2)": func(a, _ N) N { return a * (7 / 2) }, "a * (7 / 2.0)": func(a, _ N) N { return a * (7 / 2.0) },
	})
	agreesWithGo(t, []N{0, 2.9, -2.9, 1e9}, all, map[string]func(a, b N) int64{"int64(a)": func(a, _ N) int64 { return int64(a) }})
}

func TestStagesComputeAsGoDoes(t *testing.T) {
	for _, test := range []func(*testing.T){
		testInteger[int], testInteger[int8], testInteger[int16], testInteger[int32], testInteger[int64],
		testInteger[uint], testInteger[uint8], testInteger[uint16], testInteger[uint32], testInteger[uint64], testInteger[uintptr],
		testFloat[float32], testFloat[float64],
	} {
		test(t)
	}
}

func bigOf[N integers](v N) *big.Int {
	if v < 0 {
		return big.NewInt(int64(v))
	}
	return new(big.Int).SetUint64(uint64(v))
}

// testMixed compares each expression with 0 and b, and checks its lowest bits.
func testMixed[A, B integers](t *testing.T) {
	z := func() *big.Int { return new(big.Int) }
	for expression, want := range map[string]func(a, b *big.Int) *big.Int{
		"a":            func(a, _ *big.Int) *big.Int { return a },
		"a + b":        func(a, b *big.Int) *big.Int { return z().Add(a, b) },
		"-(a - b) + 1": func(a, b *big.Int) *big.Int { return z().Add(z().Sub(b, a), big.NewInt(1)) },
		"a * b / -7":   func(a, b *big.Int) *big.Int { return z().Quo(z().Mul(a, b), big.NewInt(-7)) },
		"a * b % (1<<64 - 5)": func(a, b *big.Int) *big.Int {
			return z().Rem(z().Mul(a, b), bigOf(uint64(1<<64-5)))
		},
	} {
		of := func(format string) func(...uint64) bool {
			return evaluator(t, fmt.Sprintf(format, expression), valueOf[A](), valueOf[B](), valueOf[uint64]())
		}
		isLess, isEqual, endsIn := of("%s < b"), of("%s == b"), of("uint64(%s) == c")
		for _, a := range edges[A]() {
			for _, b := range edges[B]() {
				result := want(bigOf(a), bigOf(b))
				order, bits := result.Cmp(bigOf(b)), []uint64{uint64(a), uint64(b), z().And(result, bigOf(uint64(math.MaxUint64))).Uint64()}
				if isLess(bits...) != (order < 0) || isEqual(bits...) != (order == 0) || !endsIn(bits...) {
					t.Fatalf("for a = %T(%[1]v) and b = %T(%[2]v), %s is not %v", a, b, expression, result)
				}
			}
		}
	}
}

func TestIntegersOfDifferentTypesAreExact(t *testing.T) {
	testMixed[int64, uint64](t)
	testMixed[uint64, int64](t)
	testMixed[uint32, uint64](t)
	testMixed[int8, uint8](t)
}

func TestConstantsAreThoseOfGo(t *testing.T) {
	const Mask uint8 = 15
	for expression, want := range map[string]int64{
		"1<<70 >> 68": 1 << 70 >> 68, "7 / 2 * 2": 7 / 2 * 2, "7 / 2.0 * 2": 7 / 2.0 * 2, "-7 % 3": -7 % 3, "^5": ^5,
		"1e3": 1e3, "'a'": 'a', "^Mask": int64(^Mask), "int8(-128) >> 1": int64(int8(-128) >> 1), "Mask + Step": 15 - 20,
	} {
		if holds := evaluator(t, "a == "+expression, valueOf[int64]()); !holds(uint64(want)) || holds(uint64(want+1)) {
			t.Errorf("%s is not %d", expression, want)
		}
	}
}

func TestWhatHasNoCertainValueIsRefused(t *testing.T) {
	u32, i64, u64, f32 := valueOf[uint32](), valueOf[int64](), valueOf[uint64](), valueOf[float32]()
	for _, test := range []struct {
		condition string
		a, b      expr.Value
		want      string
	}{
		{"a == 1<<32", u32, u32, "a has the type uint32, which cannot hold 1<<32 (convert it, as in int64(a))"},
		{"a + -1 == b", u32, u32, "cannot hold -1"},
		{"a > Step", u32, u32, "cannot hold Step"},
		{"a * 1.5 > b", i64, i64, "cannot hold 1.5 (convert it, as in float64(a))"},
		{"a - b < 1<<64", i64, u64, "the constant 1<<64 does not suit a - b"},
		{"a == Mask * 100", i64, i64, "Go refuses the constant Mask * 100"},
		{"a == 1i", i64, i64, "cannot use the constant"},
		{"a < b", i64, f32, "a is an integer, and b is a float"},
		{"a % 2 == b", f32, f32, "needs integers of one type"},
		{"a / 0.0 == b", f32, f32, "division by zero"},
		{"a & b == 0", u32, u64, "needs integers of one type"},
		{"a << b == 0", u32, i64, "may be negative"},
		{"a << -1 == 0", u32, i64, "may be negative"},
		{"a == 1 << b", u32, u32, "needs a type"},
		{"a * b * 2 > 0", i64, u64, "more than 128 bits"},
		{"a + 1 == b", expr.Value{Kind: expr.Int}, i64, "a has several types in the program"},
		{"a > b", expr.Value{Text: "x", Kind: expr.Float}, f32, "x, which has several types in the program"},
	} {
		if _, errs := compileCondition(t, test.condition, test.a, test.b); !strings.Contains(errs.Error(), test.want) {
			t.Errorf("%s: got %q, want %q", test.condition, errs.Error(), test.want)
		}
	}
}
