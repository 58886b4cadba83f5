package build

import (
	"context"
	"path/filepath"

	"github.com/ijongo/ijongo/internal/goenv"
)

// debugBinary is beside the target, so that it finds the same programs. Its name is as long,
// so that the arguments of its processes take the same memory.
const debugBinary = "symbol.test"

// ForDebugger links the target at a path once more, with what a debugger reads, and returns
// the path of that file. Both have the same code and data at the same addresses.
func ForDebugger(ctx context.Context, p *Package, target, path string) (string, error) {
	dir := filepath.Dir(path)
	path = filepath.Join(dir, debugBinary)
	return path, compile(p.context(ctx), p, linkTarget(goenv.From(ctx), target, true), filepath.Join(dir, copyDir), path)
}
