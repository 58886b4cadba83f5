package sqlite

import (
	"database/sql"
	"fmt"
	"log"
	"strconv"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/cluster"
	_ "modernc.org/sqlite"
)

// FuzzDurable cuts the power of three machines that each keep a database, all under one name.
func FuzzDurable(f *testing.F) { fuzz(f, "EXTRA") }

// FuzzUnsynced shows that the checks can fail: SQLite is told not to sync.
func FuzzUnsynced(f *testing.F) { fuzz(f, "OFF") }

func fuzz(f *testing.F, synchronous string) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		c.Faults = cluster.Power
		journals := []string{"wal", "delete", "truncate"}
		for _, journal := range journals {
			c.Machine(journal, func() { log.Fatal(serve(journal, synchronous)) })
		}
		heard, rows := 0, map[string]int{}
		c.Always("no commit is lost", func() error {
			for _, m := range c.Heard("rows")[heard:] {
				n, err := strconv.Atoi(m.Text)
				if heard++; err != nil || n < rows[m.Machine] {
					return fmt.Errorf("%s has %s rows after %d", m.Machine, m.Text, rows[m.Machine])
				}
				rows[m.Machine] = n
			}
			return nil
		})
		c.Finally("all commit", func() error {
			for _, name := range journals {
				if rows[name] < 2 {
					return fmt.Errorf("%s has %d rows", name, rows[name])
				}
			}
			return nil
		})
	})
}

// serve checks the database and then adds rows for ever. It says how many there are.
func serve(journal, synchronous string) error {
	db, err := sql.Open("sqlite", "file:data.db?_pragma=synchronous("+synchronous+")&_pragma=wal_autocheckpoint(20)&_pragma=journal_mode("+journal+")")
	if err != nil {
		return err
	}
	if _, err := db.Exec("CREATE TABLE IF NOT EXISTS log (n INTEGER PRIMARY KEY, machine TEXT, filler BLOB)"); err != nil {
		return err
	}
	var integrity string
	if err := db.QueryRow("PRAGMA integrity_check").Scan(&integrity); err != nil || integrity != "ok" {
		return fmt.Errorf("integrity: %s, %v", integrity, err)
	}
	var rows, own int
	if err := db.QueryRow("SELECT count(*), count(*) FILTER (WHERE machine = ?) FROM log", journal).Scan(&rows, &own); err != nil || own != rows {
		return fmt.Errorf("%d of %d rows are of this machine: %v", own, rows, err)
	}
	for {
		cluster.Say("rows", rows)
		time.Sleep(50 * time.Millisecond)
		rows++
		if _, err := db.Exec("INSERT INTO log VALUES (?, ?, zeroblob(3000))", rows, journal); err != nil {
			return err
		}
	}
}
