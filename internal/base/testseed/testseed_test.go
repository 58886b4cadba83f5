package testseed

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"testing"
)

// A process reads the shift once, so each case has a process of its own.
func TestOf(t *testing.T) {
	const child = "TESTSEED_CHILD"
	if os.Getenv(child) != "" {
		fmt.Println(Of(1), Of(2))
		return
	}
	for shift, want := range map[string]string{
		"":      "1 2\n",
		"7":     "the seeds are shifted by SEED_SHIFT=7\n7001 7002\n",
		"seven": "SEED_SHIFT=\"seven\" is no shift (write a whole number, such as 7)\n",
	} {
		cmd := exec.Command(os.Args[0], "-test.run=^TestOf$")
		cmd.Env = append(os.Environ(), child+"=1", Env+"="+shift)
		if got, err := cmd.CombinedOutput(); !bytes.HasPrefix(got, []byte(want)) || (err != nil) != (shift == "seven") {
			t.Errorf("with the shift %q: %v\n%swant\n%s", shift, err, got, want)
		}
	}
}
