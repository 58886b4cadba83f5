package main

import (
	"bytes"
	"os"
	"testing"
)

func TestMethodsAreCurrent(t *testing.T) {
	want, err := generate()
	if err != nil {
		t.Fatal(err)
	}
	got, err := os.ReadFile("../methods.go")
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(got, want) {
		t.Error("methods.go is not what gen writes (run go generate ./bench/small/kit)")
	}
}
