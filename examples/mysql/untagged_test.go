//go:build !gms_pure_go

package mysql_test

import "testing"

// FuzzMySQL names the missing tag, which the errors of the go command would not.
func FuzzMySQL(f *testing.F) {
	f.Fatal("go-mysql-server needs a build tag: add -tags gms_pure_go to the command")
}
