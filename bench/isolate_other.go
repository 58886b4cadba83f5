//go:build !linux

package main

import (
	"context"
	"errors"
)

func isolate(context.Context) (inside bool, err error) {
	return false, errors.New("namespaces need Linux")
}
