package protocols

import "time"

// A Table has locks that expire. It needs no timer, because it compares with the clock when it is asked.
type Table struct{ until time.Time }

func (t *Table) Lock()      { t.until = time.Now().Add(2 * time.Second) }
func (t *Table) Held() bool { return time.Now().Before(t.until) }
