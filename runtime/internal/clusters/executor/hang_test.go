//go:build go1.27

package executor

import (
	"os"
	"path/filepath"
	"testing"
)

// A goroutine that waits must not be shown as the one that computes.
func TestStackOfHang(t *testing.T) {
	const (
		scheduler = "goroutine 0 gp=0xa0 m=0 mp=0xb0 [idle]:\nruntime.schedule()\n\truntime/proc.go:1"
		computing = "goroutine 11 gp=0xc0 m=0 mp=0xb0 [running]:\nm.burn()\n\tm.go:17"
		waiting   = "goroutine 1 gp=0xd0 m=nil [chan receive]:\nmain.main()\n\tmain.go:50"
	)
	for first, want := range map[string]string{
		computing:                      computing,
		scheduler + "\n\n" + computing: computing,
		scheduler:                      betweenGoroutines,
	} {
		path := filepath.Join(t.TempDir(), "output")
		dump := "SIGQUIT: quit\n\n" + first + "\n\n" + waiting + "\n\n" + waiting
		if err := os.WriteFile(path, []byte(dump), 0o666); err != nil {
			t.Fatal(err)
		}
		output, err := os.Open(path)
		if err != nil {
			t.Fatal(err)
		}
		defer output.Close()
		if got := stackIn(output); got != want {
			t.Errorf("the dump\n%s\ngives\n%s\nwant\n%s", dump, got, want)
		}
	}
}
