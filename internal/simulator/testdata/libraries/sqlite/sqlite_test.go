// Package sqlite tests SQLite: in C, or without cgo as translated to Go.
package sqlite

import (
	"database/sql"
	"fmt"
	"log"
	"testing"
	"time"

	"libraries/commits"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// FuzzDurable cuts the power of three machines that each keep a database, all under one name.
func FuzzDurable(f *testing.F) { fuzz(f, "EXTRA", "wal", "delete", "truncate") }

// FuzzUnsynced shows that the checks can fail: SQLite is told not to sync.
func FuzzUnsynced(f *testing.F) { fuzz(f, "OFF", "wal", "delete", "truncate") }

// FuzzFull passes, and FuzzNormal loses the last commits, as SQLite documents for its write-ahead log.
func FuzzFull(f *testing.F)   { fuzz(f, "FULL", "wal", "wal", "wal") }
func FuzzNormal(f *testing.F) { fuzz(f, "NORMAL", "wal", "wal", "wal") }

var names = []string{"a", "b", "c"}

func fuzz(f *testing.F, synchronous string, journals ...string) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Faults = cluster.Power
		for i, name := range names {
			c.Machine(name, func() { log.Fatal(serve(name, journals[i], synchronous)) })
		}
		commits.Check(c, names)
	})
}

// serve checks the database and then adds rows for ever. It says how many there are.
func serve(name, journal, synchronous string) error {
	db, err := sql.Open(driver, "file:data.db")
	if err != nil {
		return err
	}
	db.SetMaxOpenConns(1) // which has the pragmas
	for _, pragma := range []string{"synchronous=" + synchronous, "wal_autocheckpoint=20", "journal_mode=" + journal} {
		if _, err := db.Exec("PRAGMA " + pragma); err != nil {
			return err
		}
	}
	if _, err := db.Exec("CREATE TABLE IF NOT EXISTS log (n INTEGER PRIMARY KEY, machine TEXT, filler BLOB)"); err != nil {
		return err
	}
	var integrity string
	if err := db.QueryRow("PRAGMA integrity_check").Scan(&integrity); err != nil || integrity != "ok" {
		return fmt.Errorf("integrity: %s, %v", integrity, err)
	}
	var rows, own int
	if err := db.QueryRow("SELECT count(*), count(*) FILTER (WHERE machine = ?) FROM log", name).Scan(&rows, &own); err != nil || own != rows {
		return fmt.Errorf("%d of %d rows are of this machine: %v", own, rows, err)
	}
	for {
		commits.Say(rows)
		time.Sleep(50 * time.Millisecond)
		rows++
		if _, err := db.Exec("INSERT INTO log VALUES (?, ?, randomblob(3000))", rows, name); err != nil {
			return err
		}
	}
}
