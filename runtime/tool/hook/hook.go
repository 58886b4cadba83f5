//go:build go1.27

// Package hook connects an ordinary fuzz function to the worker and to the search of bytes.
package hook

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/bytes/search"
	"github.com/ijongo/ijongo/runtime/tool/worker"
)

// Fuzz returns what replaces f.Fuzz in an instrumented copy. Outside a campaign that is f.Fuzz.
func Fuzz(f *testing.F) func(any) { return worker.Hook(f, worker.Engine{NewDriver: search.New}) }
