package cluster

import (
	"io/fs"

	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/harness"
	"github.com/ijongo/ijongo/runtime/internal/spec"
)

// Machine adds a machine. Others reach it by its name, which has up to 31 letters,
// digits and hyphens. main is what main would be in a program for it. It is called
// again after each crash, in a new process unless there is only one ([Cluster.OneProcess]).
func (c *Cluster) Machine(name string, main func()) {
	c.spec.Machines = append(c.spec.Machines, spec.Machine{Name: name, Program: abi.Program{Main: harness.MainOf(orMisuse("Machine", main))}})
}

// Program adds a machine that runs another program than this test: the main package with an
// import path, such as example.com/kv/cmd/server, and arguments. The path has to be a
// string literal, as ijongo fuzz builds the program before the harness runs. With @VERSION after
// it the program is built at that version of its module, and is not instrumented.
func (c *Cluster) Program(name, path string, arguments ...string) {
	c.spec.Machines = append(c.spec.Machines, spec.Machine{Name: name, Program: abi.Program{File: path, Args: arguments}, Versions: []string{path}})
}

// Setenv sets a variable in the environment of a machine, which is there before its program
// begins.
func (c *Cluster) Setenv(machine, key, value string) {
	c.env = append(c.env, variable{machine, key + "=" + value})
}

// Upgrade adds a later version to a machine of [Cluster.Program]: another main package, or the
// same one with @VERSION after its path. It gets the same arguments and the same disk. The
// path has to be a string literal.
//
// A search then restarts the machine with its next version now and then, and with the one
// before if the faults include [Downgrade]. Scenarios and [Cluster.Use] name a version by what
// follows the @, or else by its path.
func (c *Cluster) Upgrade(machine, path string) {
	c.upgrades = append(c.upgrades, variable{machine, path})
}

// WriteFile puts a file on the disk of a machine, such as its configuration or a key. The
// name is absolute, or relative to the working directory; missing directories are made. The
// file has mode 0600 and is durable. It is there before the first start, and again after a
// [Wipe]. In between, the machine may change or remove it.
//
// A client, check or operation may call WriteFile during a run. The file is then written
// before the machine's next start.
func (c *Cluster) WriteFile(machine, name, text string) {
	c.addFile(spec.File{Machine: machine, Name: name, Text: text})
}

// CopyFS is like [Cluster.WriteFile] for all files and directories of fsys, which it puts
// below dir. Executable files stay so.
func (c *Cluster) CopyFS(machine, dir string, fsys fs.FS) {
	if fsys == nil {
		panic("cluster: CopyFS of nil (pass an embed.FS, or os.DirFS of a directory)")
	}
	c.addFile(spec.File{Machine: machine, Name: dir, Tree: fsys})
}

func (c *Cluster) addFile(p spec.File) {
	if c.running != nil {
		misused(c.checkFile(p))
	}
	c.spec.Files = append(c.spec.Files, p)
}

// Ready says that a machine is ready once it has printed a line that contains text, on
// standard output or standard error. With no machines it applies to all. If several
// texts apply to a machine, it needs each of them, and again after each start.
//
// Clients begin when every running machine is ready, and [Cluster.Start] waits for it.
// After the faults, a machine that is not ready within [Cluster.Recovery] fails the run. The
// timeline shows when each was ready, which is a lower bound for [Cluster.Startup].
func (c *Cluster) Ready(text string, machines ...string) {
	c.spec.Patterns = append(c.spec.Patterns, spec.Pattern{Text: text, Machines: machines})
}

// Forbid fails the run if a machine prints a line that contains text, on standard output or
// standard error. With no machines it applies to all. Failures are grouped by the line,
// without its numbers.
func (c *Cluster) Forbid(text string, machines ...string) {
	c.spec.Patterns = append(c.spec.Patterns, spec.Pattern{Text: text, Machines: machines, Forbidden: true})
}

// Traffic is bytes that one machine has sent to another, and that have no name yet.
type Traffic struct {
	From, To string // machines
	Reply    bool   // they come from the port, and do not go to it
	Offset   int    // how many came before in this direction of the connection; 0 in a datagram
	Data     []byte // the rest of a datagram, or what has arrived of a stream
}

// Messages makes timelines show the messages to and from a port by name, and not as bytes.
// The function returns the text of the first message in the traffic, and its size:
//
//   - the size 0 waits for more bytes of a stream;
//   - a negative size gives up, and the rest of the stream is shown as bytes;
//   - a message without a text is left out, as heartbeats may be.
//
// It is called after the run, in another process, so it cannot change the run or see its variables.
func (c *Cluster) Messages(port int, name func(Traffic) (text string, size int)) {
	c.spec.Protocols = append(c.spec.Protocols, spec.Protocol{Port: port, Name: func(s spec.Segment) (string, int) { return name(Traffic(s)) }})
}
