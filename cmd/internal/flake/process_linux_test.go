package flake

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"testing"
	"time"
)

// A descendant that has left the session, lost its parent and cleared its environment is killed.
// A process with another tag is not.
func TestKillTagged(t *testing.T) {
	start := func() (tag uint64, in io.Writer, out *bufio.Reader) {
		cmd := exec.Command("sh", "-c", "read go; exec 3<&0; env -i setsid cat <&3 &")
		inR, inW, err := os.Pipe()
		if err != nil {
			t.Fatal(err)
		}
		outR, outW, err := os.Pipe()
		if err != nil {
			t.Fatal(err)
		}
		defer inR.Close()
		defer outW.Close()
		t.Cleanup(func() { inW.Close(); outR.Close() }) // which ends cat
		cmd.Stdin, cmd.Stdout = inR, outW
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		tag = tagProcess(cmd.Process.Pid)
		io.WriteString(inW, "go\n")
		if err := cmd.Wait(); err != nil {
			t.Fatal(err)
		}
		outR.SetDeadline(time.Now().Add(time.Minute))
		return tag, inW, bufio.NewReader(outR)
	}
	echoes := func(in io.Writer, out *bufio.Reader) error {
		io.WriteString(in, "hello\n") // the read says whether it has arrived
		_, err := out.ReadString('\n')
		return err
	}
	tag, in, out := start()
	_, otherIn, otherOut := start()
	if err := echoes(in, out); err != nil {
		t.Fatal(err)
	}
	killTagged(tag)
	if err := echoes(in, out); err != io.EOF {
		t.Errorf("the tagged process: %v, want EOF", err)
	}
	if err := echoes(otherIn, otherOut); err != nil {
		t.Errorf("the other process: %v", err)
	}
}
