// Package corpus forwards to [github.com/ijongo/ijongo/runtime/fuzz/corpus].
//
// Deprecated: Import that package.
package corpus

import "github.com/ijongo/ijongo/runtime/fuzz/corpus"

// The types of package runtime/fuzz/corpus.
type (
	BadEntry = corpus.BadEntry
	Entry    = corpus.Entry
	File     = corpus.File
	Queue    = corpus.Queue
	Reader   = corpus.Reader
)

// The functions and variables of package runtime/fuzz/corpus.
var (
	Add        = corpus.Add
	AllFiles   = corpus.AllFiles
	Crashes    = corpus.Crashes
	ErrContent = corpus.ErrContent
	ErrTooLong = corpus.ErrTooLong
	Files      = corpus.Files
	Hangs      = corpus.Hangs
	IsName     = corpus.IsName
	Live       = corpus.Live
	Load       = corpus.Load
	Name       = corpus.Name
	NewReader  = corpus.NewReader
	OpenQueue  = corpus.OpenQueue
	QueueDir   = corpus.QueueDir
	Sweep      = corpus.Sweep
	Writers    = corpus.Writers
)
