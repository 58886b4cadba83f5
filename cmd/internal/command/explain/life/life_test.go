package life

import (
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// received is how most lives here begin.
const received = "\nharness| sends it to a\na| receives it from harness"

// lose returns a run in which a has received v1 at 101s.
func lose() *run {
	r := newRun()
	r.usual(line, line)
	r.begin("v1", wire.Lost)
	r.deliver(clients, "a", line("v1"))
	return r
}

func TestFiles(t *testing.T) {
	for name, c := range map[string]struct {
		play func(r *run)
		want string
	}{
		"a power cut": {func(r *run) { r.revert("log", "", ""); r.end("power") }, `
a| loses power before it has synced log
a| loses the unsynced copy in log to the power cut
Its last copy in a file was destroyed at 104: a loses the unsynced copy in log to the power cut.`},

		"a power cut that leaves it": {func(r *run) { r.revert("log", "add v1", ""); r.end("power") }, `
a| loses power before it has synced log
In the end it was in log on a. But a had not read it from there since it lost power at 103.`},

		"a power cut that leaves it among other bytes": {func(r *run) {
			r.revert("log", "\xff\xfe\xfd\xfcv1"+noise("v1"), "")
		}, `
In the end it was in log on a.`},

		"a failed fsync": {func(r *run) {
			r.on("log", wire.Entry{Kind: wire.EntrySync, Size: 99, Err: "input/output error"})
			r.revert("log", "", "input/output error")
		}, `
a| fails to sync log: input/output error
a| loses the unsynced copy in log to the failed fsync
Its last copy in a file was destroyed at 105: a loses the unsynced copy in log to the failed fsync. It was last seen in the memory of a, with no crash since.`},

		"a failed fsync that leaves it readable": {func(r *run) {
			for _, err := range []string{"input/output error", ""} {
				r.on("log", wire.Entry{Kind: wire.EntryUnwritten, Size: 99})
				r.on("log", wire.Entry{Kind: wire.EntrySync, Size: 99, Err: err})
			}
			r.revert("log", "", "")
			r.end("power")
		}, `
a| fails to sync log: input/output error
a| syncs log, but not the copy that the failed fsync has left in the page cache
a| loses power
a| loses the copy in log to the power cut, as a failed fsync had left it only in the page cache
Its last copy in a file was destroyed at 108: a loses the copy in log to the power cut, as a failed fsync had left it only in the page cache.`},

		"a later sync that writes its block": {func(r *run) {
			r.on("log", wire.Entry{Kind: wire.EntryUnwritten, Size: 99})
			r.on("log", wire.Entry{Kind: wire.EntrySync, Size: 99, Err: "input/output error"})
			r.sync("log")
		}, `
a| fails to sync log: input/output error
a| syncs log
In the end it was in log on a.`},

		"a sync that began before the write": {func(r *run) {
			r.on("log", wire.Entry{Kind: wire.EntrySync, Size: 99, Number: 1})
			r.end("kill")
			r.on("log", wire.Entry{Kind: wire.EntryRead, Size: 99})
		}, `
a| is killed before it has synced log
a| reads it from log
In the end it was in log on a. And a had read it from there after it was killed at 104 and started again.`},

		"a rename without fsync": {func(r *run) {
			r.sync("log")
			r.write("next", line("v1"))
			r.change(wire.EntryRename, "next", "log")
			r.revert("log", "", "")
			r.end("power")
		}, `
a| syncs log
a| writes it to next at offset 4
a| renames next to log
a| renames next over log, which had it
a| loses power before it has synced log
a| loses the unsynced copy in log to the power cut
Its last synced copy was destroyed at 105: a renames next over log, which had it. Its last copy in a file was destroyed at 107: a loses the unsynced copy in log to the power cut.`},

		"a rename that is undone": {func(r *run) {
			r.sync("log")
			r.change(wire.EntryRename, "log", "old")
			r.undo(wire.EntryRename, "log", "old")
			r.undo(wire.EntryCreate, "log", "")
			r.end("power")
		}, `
a| syncs log
a| renames log to old
a| loses power
a| has it in log again: the power cut undoes the rename to old, whose directory was not synced
a| loses log to the power cut, as its directory was not synced
Its last copy in a file was destroyed at 106: a loses log to the power cut, as its directory was not synced.`},

		"a removal that is undone": {func(r *run) {
			r.sync("log")
			r.change(wire.EntryUnlink, "log", "")
			r.undo(wire.EntryUnlink, "log", "")
		}, `
a| syncs log
a| removes log
a| has log again, as the power cut undoes its removal
In the end it was in log on a.`},

		"a link in a directory that moves": {func(r *run) {
			r.add(wire.Entry{Kind: wire.EntryLink, Machine: "a", ID: r.ids["log"], Name: "tmp/log"})
			r.change(wire.EntryUnlink, "log", "")
			r.change(wire.EntryRename, "tmp", "data")
		}, `
a| removes log, which has the other name tmp/log
a| renames tmp/log to data/log
In the end it was in data/log on a.`},

		"a new file with the ID of a removed one": {func(r *run) {
			id := r.ids["log"]
			r.change(wire.EntryUnlink, "log", "")
			r.end("exit")
			r.add(wire.Entry{Kind: wire.EntryCreate, Machine: "a", ID: id, Name: "other"})
			r.add(wire.Entry{Kind: wire.EntryRead, Machine: "a", ID: id, Name: "other", Size: 99})
		}, `
a| removes log
a| exits with the value only in memory
Its last copy in a file was destroyed at 103: a removes log.`},

		"writes around it and over it": {func(r *run) {
			r.writeAt("log", 0, "ADD v1\n")
			r.writeAt("log", 6, " ")
			r.end("kill")
			r.writeAt("log", 5, "\x00")
		}, `
a| is killed before it has synced log
a| overwrites it in log
Its last copy in a file was destroyed at 106: a overwrites it in log.`},

		"a truncation, and a file that shows nothing": {func(r *run) {
			r.write("chunks", noise("v1"))
			r.on("log", wire.Entry{Kind: wire.EntryTruncate, Offset: 6})
			r.on("log", wire.Entry{Kind: wire.EntryTruncate, Offset: 5})
			r.end("kill")
		}, `
a| truncates log to 5 bytes
a| is killed
No value can be seen in chunks on a: it may be there in another form.
Its last visible copy in a file was destroyed at 105: a truncates log to 5 bytes.`},

		"a corruption": {func(r *run) {
			r.sync("log")
			r.end("kill")
			r.add(wire.Entry{Kind: wire.EntryCorrupt, Machine: "a", Name: "log", Size: 512})
		}, `
a| syncs log
a| is killed
a| loses the copy in log to a corruption
Its last copy in a file was destroyed at 105: a loses the copy in log to a corruption.`},

		"a mapping, whose reads are not seen": {func(r *run) {
			r.end("kill")
			r.on("log", wire.Entry{Kind: wire.EntryMap, Size: 4096})
		}, `
a| is killed before it has synced log
a| maps log, which has it
In the end it was in log on a.`},
	} {
		t.Run(name, func(t *testing.T) {
			r := lose()
			r.write("log", line("v1"))
			c.play(r)
			r.check(t, received+"\na| writes it to log at offset 4"+c.want)
		})
	}
}

func TestMessages(t *testing.T) {
	r := lose()
	r.deliver("a", "b", line("v7"), line("v8"))
	r.send("a", "b", line("v1"))
	id, size := r.send("a", "c", "add v", "1\n")
	r.add(wire.Entry{Kind: wire.EntryArrive, Machine: "c", Peer: "a", ID: id, Size: size})
	r.add(wire.Entry{Kind: wire.EntryReceive, Machine: "c", Peer: "a", ID: id, Size: 5})
	r.add(wire.Entry{Kind: wire.EntryDrop, Machine: "a", Peer: "d", Data: []byte("v1")})
	r.add(wire.Entry{Kind: wire.EntrySend, Machine: "a", Peer: "d", Data: []byte("v1")})
	r.add(wire.Entry{Kind: wire.EntryReceive, Machine: "d", Peer: "a", Data: []byte("v1")})
	r.add(wire.Entry{Kind: wire.EntryEnd, Machine: "d", Note: "kill"})
	r.end("power")
	r.Values[3].Reader = "b"
	r.check(t, received+`
a| sends it to b, but it has not arrived by the end of the run
a| sends it to c, which never reads it
a| sends it to d, but it has not arrived by the end of the run
a| sends it to d
d| receives it from a
d| is killed with the value only in memory
a| loses power with the value only in memory
The check read b, which had received other values but not this one. It was last seen in the memory of a, which lost power at 114; a had written no file since.`)
}

func TestRetry(t *testing.T) {
	r := newRun()
	r.usual(line, line)
	r.begin("v1", wire.Duplicated)
	id := r.deliver(clients, "a", line("v1"))
	r.write("log", line("v1"))
	r.add(wire.Entry{Kind: wire.EntrySend, Machine: "a", Peer: clients, ID: id, Err: "broken pipe"})
	r.deliver(clients, "a", line("v1"))
	r.write("log", line("v1"))
	r.check(t, received+`
a| writes it to log at offset 4
a| fails to answer on that connection: broken pipe`+received+`
a| writes it to log at offset 11
The clients sent it twice: an answer of a did not reach them. In the end it was in log (twice) on a.`)
}

// A value is absent only where others are seen.
func TestUnseen(t *testing.T) {
	for name, c := range map[string]struct {
		message, file encoding
		want          string
	}{
		"plain": {line, line, received + `
a| is killed with the value only in memory
It was last seen in the memory of a, which was killed at 103; a never wrote it to a file, as it did other values.`},

		"encrypted files": {line, noise, received + `
a| is killed
No value can be seen in old on a: it may be there in another form.
It was last seen in the memory of a, which was killed at 103; whether it was in a file cannot be seen.`},

		"encrypted messages": {noise, line, `
a| is killed
No value can be seen in the messages from clients.
Its messages cannot be seen, as under TLS, compression or a binary encoding. It was never in the files of a that show other values.`},

		"both": {noise, noise, `
a| is killed
No value can be seen in the messages from clients.
No value can be seen in old on a: it may be there in another form.
Its bytes cannot be seen in messages, as under TLS, compression or a binary encoding, nor in files. That does not mean that it was never sent or written.`},
	} {
		t.Run(name, func(t *testing.T) {
			r := newRun()
			r.usual(c.message, c.file)
			r.begin("v1", wire.Lost)
			r.deliver(clients, "a", c.message("v1"))
			r.write("old", c.file("v9"))
			r.end("kill")
			r.check(t, c.want)
		})
	}
}

func TestNothingToGoBy(t *testing.T) {
	for want, play := range map[string]func(r *run){
		"there is no other value to tell":  func(r *run) { r.begin("v1", wire.Lost) },
		"too short":                        func(r *run) { r.begin("1", wire.Lost) },
		"The clients never sent it":        func(r *run) { r.usual(line, line); r.begin("v1", wire.Lost) },
		"those in memory are not recorded": func(r *run) { r.begin("v2", ""); r.begin("v1", wire.Lost) },
		"No server is seen to read it":     func(r *run) { r.begin("v1", wire.Lost); r.send(clients, "a", "v1") },
		"not known: from 102 on, a has":    func(r *run) { *r = *lose(); r.add(wire.Entry{Kind: wire.EntryOverflow, Machine: "a"}) },
		"may also be in a mapped file":     func(r *run) { *r = *lose(); r.on("log", wire.Entry{Kind: wire.EntryMap, Size: 99}) },
		"Another workload writes the same": func(r *run) { *r = *lose(); r.Values[3].Ambiguous = true },
	} {
		r := newRun()
		if play(r); !strings.Contains(r.told(t), want) {
			t.Errorf("got%s\nwant %q", r.told(t), want)
		}
	}
}

// TestMatches has writes to a file, after v1 and v12 were acknowledged.
func TestMatches(t *testing.T) {
	random := noise("v1")
	for _, c := range []struct {
		writes []string
		want   string
	}{
		{[]string{"v1"}, "writes it"},
		{[]string{"a v", "1 b"}, "writes it"},
		{[]string{"v12"}, ""},
		{[]string{"a v1", "2 b"}, ""},
		{[]string{"v1", "3"}, "writes it"},
		{[]string{"\x02v12\x01"}, "writes it"}, // its length precedes it
		{[]string{"\x00Av1"}, "writes it"},
		{[]string{"the dev1 disk"}, "perhaps writes it"},
		{[]string{"v1beta"}, "perhaps writes it"},
		{[]string{random[:40] + "\xf0v1\xf0" + random[40:]}, ""},
		{[]string{random[:40] + "\x02v1\xf0" + random[40:]}, "writes it"},
		{[]string{"djE="}, ""}, // no other value is in base64
	} {
		r := lose()
		r.begin("v12", "")
		for _, w := range c.writes {
			r.write("log", w)
		}
		got := ""
		if _, rest, ok := strings.Cut(r.told(t), received+"\na| "); ok {
			got, _, _ = strings.Cut(rest, " to log")
		}
		if got != c.want {
			t.Errorf("%q: %q, want %q", c.writes, got, c.want)
		}
	}
}

// A value that is not written yet is not the longer one.
func TestLaterValue(t *testing.T) {
	r := lose()
	r.deliver("a", "b", "\x00v1", "2\x00")
	r.begin("v12", "")
	r.deliver("a", "c", "\x00v1", "2\x00")
	if got := r.told(t); !strings.Contains(got, "b| receives") || strings.Contains(got, "c| receives") {
		t.Errorf("got%s", got)
	}
}

// The first value of a workload looks like the version of an API.
func TestConstants(t *testing.T) {
	put := func(value string) string { return "PUT /v1/keys/" + value + " HTTP/1.1\r\n" }
	for _, first := range []bool{true, false} {
		r := newRun()
		if !first {
			r.usual(put, line)
		}
		r.begin("v1", wire.Lost)
		if r.deliver(clients, "a", put("v1")); first {
			r.usual(put, line)
		}
		r.deliver(clients, "b", "GET /v1/keys HTTP/1.1\r\n")
		if got := r.told(t); strings.Count(got, "sends it") != 1 {
			t.Errorf("got%s", got)
		}
	}
}

func TestForms(t *testing.T) {
	for want, encode := range map[string]encoding{
		" as base64":      func(v string) string { return `"` + base64.StdEncoding.EncodeToString([]byte(v)) + `"` },
		" as hexadecimal": func(v string) string { return fmt.Sprintf("%x\n", v) },
		" as float64": func(v string) string {
			return string(binary.BigEndian.AppendUint64(nil, math.Float64bits(float64(v[1]-'0'))))
		},
		"": func(v string) string { return "key" + v + "end" }, // all are inside words
	} {
		r := newRun()
		r.usual(line, encode)
		r.begin("v1", wire.Lost)
		if r.write("log", encode("v1")); !strings.Contains(r.told(t), "a| writes it"+want+" to log") {
			t.Errorf("got%s\nwant it%s", r.told(t), want)
		}
	}
}

func TestLongLife(t *testing.T) {
	r := lose()
	for range 50 {
		r.deliver("a", clients, "v1")
	}
	r.write("log", line("v1"))
	r.change(wire.EntryUnlink, "log", "")
	for i := range 50 {
		r.deliver("a", fmt.Sprint("peer", i), "v1")
	}
	events := Of(&r.Journal)[0].Events
	if len(events) != mostEvents+1 || events[3].Times != 50 || events[firstEvents].Kind != Omitted ||
		!slices.ContainsFunc(events, func(e Event) bool { return e.Kind == Destroyed && e.Decisive }) {
		t.Errorf("got%s", r.told(t))
	}
}

func TestSeveralValues(t *testing.T) {
	r := newRun()
	r.usual(line, line)
	for i := range 6 {
		v := fmt.Sprint("v1", i)
		r.begin(v, wire.Lost)
		if r.deliver(clients, "a", line(v)); i >= 2 {
			r.end("kill")
		}
	}
	lives := Of(&r.Journal)
	if len(lives) != mostLives || lives[0].Title() != "The life of v10, which is lost (like v11 and v12)" ||
		!slices.Equal(lives[2].Doubts, []string{"This leaves out 1 other value of the failure."}) {
		t.Errorf("got %+v", lives)
	}
}

// What follows the read is of no interest: a register's next write replaces the value.
func TestEndsWithTheRead(t *testing.T) {
	r := lose()
	r.Stacks = [][]wire.Frame{{{Func: "example.com/kv/wal.(*Log).Append", Pos: "wal/log.go:12"}, {Func: "main.put", Pos: "main.go:7"}, {Func: "main.main"}}}
	r.on("log", wire.Entry{Kind: wire.EntryWrite, Data: []byte("v1"), Stack: 1})
	v := &r.Values[3]
	v.Write, v.Ended, v.Read, v.Noticed = "#4 write v1 at a", r.now+1, "#5 read at a", r.now+2
	r.writeAt("log", 0, "v2")
	r.check(t, "\nharness| #4 write v1 at a begins"+received+`
a| writes it to log at offset 0, in wal.(*Log).Append (log.go:12) from main.put (main.go:7)
harness| #4 write v1 at a is acknowledged
harness| #5 read at a lacks it
At the time of the read it was in log on a.`)
}

func TestOnlyWhatIsGoneIsLost(t *testing.T) {
	for _, c := range []struct {
		name, want  string
		before, end func(*run) // before and after the read, or nil
	}{
		{"its only holder is killed", "lost", nil, nil},
		{"it is in a file", "missing", func(r *run) { r.write("log", line("v1")) }, nil},
		{"a replica has it", "missing", func(r *run) { r.deliver("a", "b", line("v1")) }, nil},
		{"a replica may have it", "missing", func(r *run) { r.deliver("a", "b", noise("v1")) }, nil},
		{"a later read returns it", "missing", nil, func(r *run) { r.deliver("a", clients, line("v1")) }},
	} {
		r := newRun()
		r.usual(line, line)
		r.begin("v1", wire.Lost)
		r.deliver(clients, "a", line("v1"))
		if c.before != nil {
			c.before(r)
		}
		r.end("kill")
		r.Values[3].Noticed = r.now
		if c.end != nil {
			c.end(r)
		}
		if l := Of(&r.Journal)[0]; l.State() != c.want {
			t.Errorf("%s: it is %s. %s", c.name, l.State(), l.Conclusion)
		}
	}
}

func TestIgnoredSyncIsNotCalledMissing(t *testing.T) {
	r := lose()
	r.write("log", line("v1"))
	r.on("log", wire.Entry{Kind: wire.EntryIdleSync, Size: 99})
	r.revert("log", "", "")
	r.end("power")
	if got := r.told(t); !strings.Contains(got, "which this disk ignores\na| loses power\n") {
		t.Errorf("got%s", got)
	}
}

func TestLastCopyIsNotThatOfTheLastCrash(t *testing.T) {
	r := lose()
	r.write("log", line("v1"))
	r.deliver("a", "b", line("v1"))
	r.add(wire.Entry{Kind: wire.EntryCreate, Machine: "b", ID: 99, Name: "copy"})
	r.add(wire.Entry{Kind: wire.EntryWrite, Machine: "b", ID: 99, Name: "copy", Data: []byte(line("v1"))})
	r.change(wire.EntryUnlink, "log", "")
	r.add(wire.Entry{Kind: wire.EntryUnlink, Machine: "b", Name: "copy"})
	r.add(wire.Entry{Kind: wire.EntryEnd, Machine: "b", Note: "kill"})
	r.end("kill")
	if got := r.told(t); !strings.HasSuffix(got, "Its last copy in a file was destroyed at 108: b removes copy.") {
		t.Errorf("got%s", got)
	}
}

func TestValueAfterTheRead(t *testing.T) {
	for resent, want := range map[bool]string{
		false: "It was not gone: after the read, it was still sent or written by a.",
		true:  "It was last seen in the memory of a",
	} {
		r := lose()
		r.Values[len(r.Values)-1].Noticed = r.now
		if resent {
			r.deliver(clients, "a", line("v1"))
		}
		r.write("log", line("v1"))
		if got := r.told(t); !strings.Contains(got, want) {
			t.Errorf("got%s\n\nwant %q", got, want)
		}
	}
}
