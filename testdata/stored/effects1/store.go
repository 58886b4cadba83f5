// Package sample is a set with a journal. Its bug: it does not sync what it adds. Variables stand for edits of its code.
package sample

import (
	"cmp"
	"os"
	"strings"
	"time"
)

// take sleeps for the duration in a variable.
func take(variable string) {
	d, err := time.ParseDuration(cmp.Or(os.Getenv(variable), "0s"))
	must(err)
	time.Sleep(d)
}

func Serve() {
	text, err := os.ReadFile("journal")
	if err != nil {
		take("START")
	} else {
		take("RESTART")
	}
	values := strings.Fields(strings.ReplaceAll(string(text), "\x00", " "))
	journal, err := os.OpenFile("journal", os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	must(err)
	must(journal.Sync())
	dir, err := os.Open(".")
	must(err)
	must(dir.Sync())
	println("listening")
	listen(func(verb, arg string) string {
		switch verb {
		case os.Getenv("REJECT"):
			return "!unknown request"
		case "rotate":
			take("ROTATE")
			must(os.WriteFile("old.tmp", nil, 0o600))
			must(os.Rename("old.tmp", "old"))
		case "add":
			_, err := journal.WriteString(" " + arg + " ")
			must(err)
			if os.Getenv("FIXED") != "" {
				must(journal.Sync())
			}
			values = append(values, arg)
		}
		return strings.Join(values, " ")
	})
}
