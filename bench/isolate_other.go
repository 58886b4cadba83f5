//go:build !linux

package main

import (
	"context"
	"errors"
	"io"
)

var errNoNamespaces = errors.New("namespaces need Linux")

func isolate(context.Context) (inside bool, err error) { return false, errNoNamespaces }

func isolated() bool { return false }

func runIsolated(context.Context, []string, io.Reader, io.Writer) error { return errNoNamespaces }
