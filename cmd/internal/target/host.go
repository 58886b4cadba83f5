package target

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/simulator/abi"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// loaderVariables say where a program with C finds its shared libraries.
var loaderVariables = []string{"LD_LIBRARY_PATH", "LD_PRELOAD"}

// hostVariable returns the variable that tells the cluster in a binary what its machines may see of the host.
// The binary runs with env.
func (t *Target) hostVariable(binary string, env goenv.Env) string {
	names := t.passedVariables()
	files := []string{binary}
	for _, path := range t.Package.Programs {
		files = append(files, filepath.Join(filepath.Dir(binary), abi.ProgramLink, filepath.FromSlash(path)))
	}
	// The digest is in files that are shared, and the hash of a short secret would give that secret away.
	isUnrecorded := func(name string) bool { return !slices.Contains(t.Info.Env, name+"="+env.Get(name)) }
	h, known := sha256.New(), !slices.ContainsFunc(names, isUnrecorded)
	for _, file := range files {
		id, dynamic := build.Identify(file)
		fmt.Fprintln(h, id)
		if known = known && id != ""; dynamic {
			names = append(names, loaderVariables...)
		}
	}
	host := wire.Host{Package: t.Package.ImportPath, Variables: ordered.Distinct(names)}
	host.OnlyComputes = !slices.ContainsFunc(files, func(file string) bool { return !build.OnlyComputes(file) })
	for _, name := range slices.Concat(host.Variables, []string{abi.EnvC}) {
		fmt.Fprintf(h, "%s=%q\n", name, env.Get(name))
	}
	if known {
		host.Build = fmt.Sprintf("%.16x", h.Sum(nil))
	}
	text, _ := json.Marshal(host) // strings always marshal
	return wire.EnvHost + "=" + string(text)
}
