//go:build cgo

package sqlite

import _ "github.com/mattn/go-sqlite3"

const driver = "sqlite3"
