package watch

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/fsnotify/fsnotify"
)

func TestWatch(t *testing.T) {
	w, err := fsnotify.NewWatcher()
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	dir := t.TempDir()
	if err := w.Add(dir); err != nil {
		t.Fatal(err)
	}
	a, b := filepath.Join(dir, "a"), filepath.Join(dir, "b")
	expect := func(err error, events ...fsnotify.Event) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		for _, want := range events {
			select {
			case got := <-w.Events:
				if got.Name != want.Name || got.Op != want.Op {
					t.Fatalf("%v, want %v", got, want)
				}
			case err := <-w.Errors:
				t.Fatal(err)
			case <-time.After(time.Minute):
				t.Fatalf("no %v", want)
			}
		}
	}
	expect(os.WriteFile(a, []byte("x"), 0o644), fsnotify.Event{Name: a, Op: fsnotify.Create}, fsnotify.Event{Name: a, Op: fsnotify.Write})
	expect(os.Chmod(a, 0o600), fsnotify.Event{Name: a, Op: fsnotify.Chmod})
	expect(os.Rename(a, b), fsnotify.Event{Name: a, Op: fsnotify.Rename}, fsnotify.Event{Name: b, Op: fsnotify.Create})
	expect(os.Remove(b), fsnotify.Event{Name: b, Op: fsnotify.Remove})
	expect(os.Remove(dir), fsnotify.Event{Name: dir, Op: fsnotify.Remove})
}
