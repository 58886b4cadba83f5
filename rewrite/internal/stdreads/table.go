package stdreads

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"go/types"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
)

// A Read says what the result of a function may depend on.
type Read struct {
	Random bool // randomness, and not only the clock
	Guess  bool // it was found only through the name of a method
}

// A Table has the functions that read the clock or randomness, as "PATH.Func" or "PATH.Type.Method". It leaves out
// those that return nothing but an error, such as log.Printf, because their caller does not see what they have read.
type Table map[string]Read

// Of returns what a function reads. For the method of an interface, it looks at the implementations in its package.
func (t Table) Of(obj types.Object) (r Read, reads bool) {
	fn, ok := obj.(*types.Func)
	if !ok || fn.Pkg() == nil {
		return Read{}, false
	}
	name := fn.Name()
	if receiver := fn.Signature().Recv(); receiver != nil {
		owner := ""
		if !types.IsInterface(receiver.Type()) {
			owner = lastName.FindString(strings.Split(receiver.Type().String(), "[")[0])
		}
		name = owner + "." + name
	}
	r, reads = t[fn.Pkg().Path()+"."+name]
	return r, reads
}

var lastName = regexp.MustCompile(`\w+$`)

// RandomIn returns texts such as ".NewV4", of which a file has one if it draws random numbers from a package.
func (t Table) RandomIn(path string) (texts []string) {
	for name, r := range t {
		if rest, ok := strings.CutPrefix(name, path+"."); ok && r.Random && !r.Guess && !strings.Contains(rest, ".") {
			texts = append(texts, "."+rest)
		}
	}
	return texts
}

// A listed is a package as go list prints it.
type listed struct {
	ImportPath, Dir string
	GoFiles         []string
}

// unseen matches the packages whose reads do not reach a result: they time a lock, or seed a table. In package
// testing, a read is about the test, and not about the code that it tests.
var unseen = regexp.MustCompile(`^(runtime|(internal/)?sync|internal/(poll|godebug)|testing)(/|$)`)

// revision changes with the analysis, so that no earlier table is taken from the cache.
const revision = 1

// Load returns the table for the Go that run starts. It analyzes each Go once, which takes about a second.
func Load(settings golist.Settings, run golist.Go) (Table, error) {
	key := sha256.Sum256(fmt.Appendln(nil, revision, settings["GOVERSION"], settings["GOOS"], settings["GOEXPERIMENT"]))
	cached := filepath.Join(settings["GOCACHE"], "ijongo", "types", fmt.Sprintf("reads-%.12x", key))
	if t, err := goenv.DecodeOne[Table](os.ReadFile(cached)); err == nil {
		return t, nil
	}
	std, err := goenv.Decode[listed](run("list", "-e", "-find", "-json=ImportPath,Dir,GoFiles", "std"))
	if err != nil {
		return nil, err
	}
	t := analyze(std)
	if text, err := json.Marshal(t); err == nil {
		_ = wholefile.Cache(cached, text) // without it the next build analyzes again
	}
	return t, nil
}

func analyze(std []listed) Table {
	g := &graph{
		users: map[string][]string{}, results: map[string]bool{},
		// These reach the kernel, or the runtime through an interface.
		random: []string{"crypto/rand.Reader", "crypto/internal/sysrand.Read"},
	}
	for _, p := range std {
		for _, name := range p.GoFiles {
			if !unseen.MatchString(p.ImportPath) {
				g.add(p, name)
			}
		}
	}
	t := Table{}
	// A later entry replaces an earlier one, so what is sure and what is random come last.
	for _, r := range []Read{{Guess: true}, {Guess: true, Random: true}, {}, {Random: true}} {
		roots := g.clock
		if r.Random {
			roots = g.random
		}
		g.reach(roots, r.Guess, func(name string) {
			isVague := r.Guess && isAnyMethod(name) // such as the method Read of every net.Conn
			if g.results[name] && !isVague && !strings.Contains(name, "internal/") {
				t[name] = r
			}
		})
	}
	return t
}
