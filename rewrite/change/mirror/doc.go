// Package mirror makes a temporary copy of the code before a change, in which the go command works as it did then.
//
// This package is a part of the ijongo tool. A harness need not import it.
//
// The copy shows which dependencies the old go.mod, go.work and vendor directory select, and whether the old code has a
// failure too. The user's files are never written.
package mirror
