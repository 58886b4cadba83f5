// Package goroot forwards to package simulator.
//
// Deprecated: Use [github.com/ijongo/ijongo/simulator].
package goroot

import (
	"context"

	"github.com/ijongo/ijongo/simulator"
)

// ClusterSize is [simulator.ClusterSize].
const ClusterSize = simulator.ClusterSize

// Overlay calls [simulator.Overlay].
//
// Deprecated: Use [simulator.Prepare].
func Overlay(ctx context.Context, dir string) (string, error) { return simulator.Overlay(ctx, dir) }
