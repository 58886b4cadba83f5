package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// writeFiles writes texts, by their names, into a directory that need not exist.
func writeFiles(dir string, files map[string]string) error {
	err := os.MkdirAll(dir, 0o777)
	for name, text := range files {
		err = cmp.Or(err, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666))
	}
	return err
}

// A store is a directory of results that need not be measured again.
type store string

// load reads a result into v, and reports whether there is one.
func (s store) load(name string, v any) (ok bool, err error) {
	name = filepath.Join(string(s), name)
	text, err := os.ReadFile(name)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err == nil {
		err = json.Unmarshal(text, v)
	}
	if err != nil {
		return false, fmt.Errorf("%s: %w (remove it to measure it again)", name, err)
	}
	return true, nil
}

// save writes a result.
func (s store) save(name string, v any) error {
	text, err := json.MarshalIndent(v, "", "\t")
	if err != nil {
		return err
	}
	return writeFiles(string(s), map[string]string{name: string(text)})
}
