//go:build !cgo

package sqlite

import _ "modernc.org/sqlite"

const driver = "sqlite"
