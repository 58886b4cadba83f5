// Package annot parses annotations, which it calls directives, from Go comments and sidecar files.
// It returns each as a [Directive] with the place where it takes effect, or reports an error with
// its position.
//
// This package is a part of the ijongo tool. A harness need not import it.
//
// A directive is the line comment //ijon:VERB …, or the same as a block comment on one line. It is
// the whole comment: there is no comment inside a directive. The package finds comments in the
// syntax tree, so it never mistakes a string, a struct tag or C code for a directive. It reads
// their text from the source bytes, because ast.Comment drops carriage returns. So every offset and
// column counts bytes of the file.
//
// # Details of the language
//
// In the repository, annotations.md, coverage-language.md and suspicions.md in docs/reference describe the language.
// These are the rules that few annotations need.
//
// A fulfill can come before its eventually, because a machine may lag behind. So ijongo remembers the latest
// fulfill of each key, and lets it meet an obligation that another machine opens afterwards. It does so once for
// each machine, and reports count that as "early" instead of "met". With a clause by, the fulfill never expires.
// Without one, it expires after the duration of within, counted from the fulfill or from the latest fault,
// whichever is later. Such a fulfill also counts only while its process runs and belongs to the majority.
//
// A cluster's run is not decided if an agree has over about 60,000 keys, or a group with never bins has too many
// instances. A clause if can reduce their number.
//
// In a cross, the condition of ignore or never is evaluated for each combination at build time. It may use P ==
// BIN, P != BIN, P and !P for a bool, &&, ||, ! and parentheses. A comparison such as P < 3 is allowed if it splits
// no bin. BIN is a bin name, a constant, or a quoted name such as "2..3".
//
// The cross P@a*Q@b counts every ordered pair of instances, on any machines, and uses the latest sample of each.
// The instances of a crashed machine are forgotten. In conditions, write the points with their letters, as in P@a.
//
// In a trans, A[*3] means A in three consecutive samples, and A[*2..3] in two or three. A[->2] means the second
// occurrence of A, whatever comes between. Bins are named as in the point, such as leader or 2..7, optionally in
// quotes. A value outside all bins interrupts a transition, but a sample that skips the point does not.
//
// A point or a trans on a struct field joins an implicit group of the struct type, unless it names a group. Each
// struct is an instance, unless a clause by says otherwise. Only in an implicit group does a point take by, and a
// trans take by or if. If they name a group, they are evaluated where that is sampled, on the receiver, parameter
// or named result that has the struct's type.
//
// A check that cannot take effect is an error: one that is misspelled, unreachable, excluded, behind a build tag that
// is not set, in the sidecar of an imported package that is no harness, or on a field with a write that ijongo cannot
// observe.
//
// # Details of sidecars
//
// A line that ends in a backslash continues on the next line that is no comment. Blanks before the backslash count
// as one space, and indentation as none. So if you wrap at a space and keep it, the annotation keeps its name.
//
// In quiet, a type of another package needs that package's name, as in "quiet zap.SugaredLogger.Debugf".
//
// In "replace X in F", X is a function of math/rand, math/rand/v2 or crypto/rand, or a generator. Name a generator
// by its variable or field (r.rng), its method (r.source.Uint64), or its constructor (rand.New). Your own type
// works if its method matches one of math/rand.Rand.
//
// With const, the constant keeps its type. Constants that are computed from it change too, in all packages, while
// the others in its group keep their values. The constant must not be in a test file or a file that imports C. In
// "const N in F", F must not declare the name twice.
//
// In "add FILE", FILE is relative to the sidecar. Keep it in testdata, so that the go command ignores it. It can
// pass a value to ijon.Offer, which the harness gets from ijon.Offered.
//
// # Guarantees
//
// A comment that has the form of a directive is placed or reported, never
// dropped. A placed directive can be inserted at its offset, on the line
// where the comment stands, and the result is valid Go; [Placed.Insertion]
// gives the text. Nothing is ever placed between a label and its loop, after a
// terminating statement or fallthrough, or before the first case.
//
// # Limitations
//
// The package knows syntax, not types. It rejects the side effects that syntax shows: assignments,
// sends, receives and function literals. Package rewrite checks names, types and calls. A function
// that shadows panic is taken for the builtin, so a directive after its call is wrongly reported as
// unreachable.
//
// Names of groups, points, bins and stages are not looked up. [Groups] only finds the group of a directive
// that names no group.
//
// A comment that was probably meant as a directive gets a warning. If the comment could also be
// prose, such as "// ijon: a tool", it gets the warning only if the rest of it parses as a
// directive.
//
// # Adding a verb
//
// Declare it in verb.go, emit it in rewrite/internal/expr/call.go and rewrite/internal/glue/declarations.txt, and implement it in the
// runtime. Then "go test ./annot -run TestManual -update" regenerates the tables in docs/reference/annotations.md.
// Tests also require an example on that page, and a script in testdata/script for each error message.
package annot
