//go:build go1.27

package player

import (
	"encoding/binary"
	"fmt"
	"io"
	"os"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/logline"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// CheckOutline panics if the harness function has described another cluster to the executor. The steps
// of the run would name the wrong machines and moves.
func CheckOutline(c *spec.Spec) {
	if want := ownBlock().Outline; want != 0 && want != c.Outline() {
		panic("cluster.Fuzz: its function describes another cluster in a run than on the host " +
			`(if it depends on a variable, call os.Getenv("NAME") in the harness's package, so that the run gets it)`)
	}
}

// Serve is the process of a machine. It ends with main.
func Serve(c *spec.Spec, number int) {
	if name, err := os.Hostname(); err != nil || number > len(c.Machines) || c.Machines[number-1].Name != name {
		panic("cluster.Fuzz: its function describes other machines each time (it may not use what changes, such as random numbers)")
	}
	observe(false)
	c.Machines[number-1].Main()
	os.Exit(0)
}

// MainOf returns a main that says when it returns. Inlined, its frame would look like the user's.
//
//go:noinline
func MainOf(main func()) func() {
	return func() {
		markMain()
		main()
		fmt.Fprintln(os.Stderr, logline.MainReturns)
	}
}

// ObserveProgram is Serve for a machine that has a main function of its own.
func ObserveProgram() {
	observe(false)
	markMain()
}

// Repeat is the process of a cluster that has only one. It calls lead for each run, and ends when
// a run fails or the executor asks for no more.
func Repeat(lead func()) {
	ask, answer := os.NewFile(control.AskFD, "ask"), os.NewFile(control.AnswerFD, "answer")
	for seed := make([]byte, 8); ; {
		if _, err := io.ReadFull(ask, seed); err != nil {
			os.Exit(0)
		}
		must(runInProcess(binary.LittleEndian.Uint64(seed), lead))
		_, err := answer.Write(seed[:1])
		must(err)
	}
}
