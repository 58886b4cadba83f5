//go:build !linux

package isolate

import (
	"context"
	"io"
)

func run(context.Context, []string, io.Reader, io.Writer) error { return ErrUnavailable }

func furnish() error { return ErrUnavailable }
