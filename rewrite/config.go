package rewrite

import "github.com/ijongo/ijongo/rewrite/internal/load"

// A Config says what to instrument and where the copy goes. [load.Config] documents its fields.
type Config = load.Config

// A Cache keeps the parts of the last copy, so that the next one checks and rewrites only the packages that have changed.
type Cache = load.Cache
