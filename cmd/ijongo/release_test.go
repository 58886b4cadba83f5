package main

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"

	"github.com/rogpeppe/go-internal/testscript"
	"golang.org/x/mod/module"
	"golang.org/x/mod/zip"
)

// The modules that are released together.
const (
	commandModule = "github.com/ijongo/ijongo"
	runtimeModule = commandModule + "/runtime"
)

// release serves both modules of this repository to the go commands of a
// script, as CONTRIBUTING.md releases them: release VERSION. What else they
// need comes from where it always comes from, into a module cache that is gone
// with the script.
func release(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 1 {
		ts.Fatalf("usage: release VERSION")
	}
	version, root, proxy := args[0], ts.Getenv("ROOT"), ts.MkAbs("proxy")
	ts.Check(serve(proxy, module.Version{Path: runtimeModule, Version: version}, filepath.Join(root, "runtime")))

	// The command requires the runtime that is released with it.
	copied := ts.MkAbs("released")
	ts.Check(copyModule(copied, root))
	edit := exec.Command("go", "mod", "edit", "-require="+runtimeModule+"@"+version)
	edit.Dir = copied
	ts.Check(edit.Run())
	ts.Check(serve(proxy, module.Version{Path: commandModule, Version: version}, copied))

	cached := "file://" + filepath.Join(ts.Getenv("GOMODCACHE"), "cache", "download")
	ts.Setenv("GOPROXY", "file://"+proxy+","+cached+","+ts.Getenv("GOPROXY"))
	ts.Setenv("GOSUMDB", "off")
	ts.Setenv("GOMODCACHE", ts.MkAbs("modcache"))
}

// serve adds a version to a proxy of files, which is a directory of the layout
// that go help goproxy describes.
func serve(proxy string, m module.Version, dir string) error {
	at := filepath.Join(proxy, filepath.FromSlash(m.Path), "@v")
	if err := os.MkdirAll(at, 0o777); err != nil {
		return err
	}
	mod, err := os.ReadFile(filepath.Join(dir, "go.mod"))
	if err != nil {
		return err
	}
	for name, text := range map[string]string{
		"list":              m.Version + "\n",
		m.Version + ".mod":  string(mod),
		m.Version + ".info": fmt.Sprintf(`{"Version": %q}`, m.Version),
	} {
		if err := os.WriteFile(filepath.Join(at, name), []byte(text), 0o666); err != nil {
			return err
		}
	}
	f, err := os.Create(filepath.Join(at, m.Version+".zip"))
	if err != nil {
		return err
	}
	if err := zip.CreateFromDir(f, m, dir); err != nil {
		return err
	}
	return f.Close()
}

// copyModule copies the files of a module, without modules that are nested in
// it.
func copyModule(to, dir string) error {
	files, err := zip.CheckDir(dir)
	if err != nil {
		return err
	}
	for _, from := range files.Valid {
		name, err := filepath.Rel(dir, from)
		if err != nil {
			return err
		}
		if err := copyFile(filepath.Join(to, name), from); err != nil {
			return err
		}
	}
	return nil
}

func copyFile(to, from string) error {
	if err := os.MkdirAll(filepath.Dir(to), 0o777); err != nil {
		return err
	}
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer in.Close()
	out, err := os.Create(to)
	if err != nil {
		return err
	}
	if _, err := io.Copy(out, in); err != nil {
		return err
	}
	return out.Close()
}
