package build

import (
	"context"
	"errors"
	"fmt"
	"go/ast"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/simulator"
)

// pureGo makes all go commands build without C, which cannot be simulated, unless the
// user wants it.
func pureGo() error {
	if slices.Contains(strings.Fields(os.Getenv("GOFLAGS")), "-race") {
		return errors.New("GOFLAGS=-race: clients of a cluster share variables without a lock, which the race detector reports (leave out -race)")
	}
	if os.Getenv("CGO_ENABLED") != "" {
		return nil
	}
	return os.Setenv("CGO_ENABLED", "0")
}

// findPrograms finds the calls of Program and Upgrade in a harness. Those with something else than a
// literal fail when the harness runs.
func (p *Package) findPrograms(file *ast.File) {
	ast.Inspect(file, func(n ast.Node) bool {
		call, ok := n.(*ast.CallExpr)
		if !ok || len(call.Args) < 2 {
			return true
		}
		method, isMethod := call.Fun.(*ast.SelectorExpr)
		path, isLiteral := call.Args[1].(*ast.BasicLit)
		if !isMethod || method.Sel.Name != "Program" && method.Sel.Name != "Upgrade" || !isLiteral {
			return true
		}
		if s, err := strconv.Unquote(path.Value); err == nil && !slices.Contains(p.Programs, s) {
			p.Programs = append(p.Programs, s)
		}
		return true
	})
}

// setsOrders reports whether a harness assigns to a field called Orders.
func setsOrders(file *ast.File) bool {
	for n := range ast.Preorder(file) {
		if s, ok := n.(*ast.AssignStmt); ok && slices.ContainsFunc(s.Lhs, isOrders) {
			return true
		}
	}
	return false
}

func isOrders(e ast.Expr) bool {
	field, ok := e.(*ast.SelectorExpr)
	return ok && field.Sel.Name == "Orders"
}

// OwnPrograms returns the Programs in the main module, which are instrumented.
func (p *Package) OwnPrograms() (own []string) {
	for _, path := range p.RequiredPrograms() {
		if strings.HasPrefix(path+"/", p.Module.Path+"/") {
			own = append(own, path)
		}
	}
	return own
}

// compilePrograms builds the programs of the clusters into a folder beside the target.
func (p *Package) compilePrograms(ctx context.Context, copied, dir string) error {
	flags, err := p.simulation(ctx)
	if err != nil {
		return err
	}
	for _, path := range p.Programs {
		file := filepath.Join(dir, "programs", filepath.FromSlash(path))
		if isVersioned(path) {
			if err := compileVersion(ctx, path, file, flags); err != nil {
				return err
			}
			continue
		}
		err := goBuild(ctx, copied, path, file, append([]string{"build"}, flags...))
		if err != nil && strings.Contains(err.Error(), "no required module provides package "+path+";") {
			return fmt.Errorf("%s: go.mod does not require its module (write go get -tool %s)", path, path)
		}
		if err != nil {
			return p.blame(ctx, err)
		}
	}
	return nil
}

// simulation returns the flag for the go command that puts the simulation into a target
// that needs it.
func (p *Package) simulation(ctx context.Context) ([]string, error) {
	if !p.Simulated {
		return nil, nil
	}
	overlay, err := simulator.Overlay(ctx, p.Dir)
	return []string{"-overlay=" + overlay}, err
}
