package goenv

import (
	"fmt"
	"os/exec"
	"strings"
	"sync"
	"testing"
	"time"
)

func TestCompile(t *testing.T) {
	defer func(d time.Duration) { progressInterval = d }(progressInterval)
	progressInterval = time.Millisecond
	cmd := exec.CommandContext(t.Context(), "sh", "-c", `printf 'os\nexample.com/a\n' >&2; read _; printf '# example.com/a\na.go:1:2: bad' >&2; exit 1`)
	stdin, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	finish := sync.OnceValue(stdin.Close)
	_, err = Compile(t.Context(), cmd, func(format string, args ...any) {
		if strings.HasSuffix(fmt.Sprintf(format, args...), "at package 2: example.com/a") {
			finish()
		}
	})
	if want := "# example.com/a\na.go:1:2: bad"; err == nil || err.Error() != want {
		t.Errorf("the error is %q, want %q", err, want)
	}
}
