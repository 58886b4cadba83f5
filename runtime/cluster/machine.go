//go:build go1.27

package cluster

import (
	"io/fs"

	"github.com/ijongo/ijongo/runtime/internal/clusters/player"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// Machine adds a machine that runs the function main, as a program runs its main function. The name
// is the machine's host name, of up to 31 letters, digits and hyphens. After each crash main is
// called again, in a new process unless [Cluster.OneProcess] is set.
//
// Use Machine for a server that a function can start, and [Cluster.Program] for a main package.
func (c *Cluster) Machine(name string, main func()) {
	c.spec.Machines = append(c.spec.Machines, spec.Machine{Name: name, Main: player.MainOf(orMisuse("Machine", main))})
}

// Program adds a machine that runs a main package with command-line arguments:
//
//	c.Program("a", "example.com/kv/cmd/server", "-listen", ":8080")
//
// The import path has to be a literal or a constant of the test files, because ijongo builds the program
// before it runs the harness. If the path ends in @VERSION, the program is built at that version of its
// module, and is not instrumented.
func (c *Cluster) Program(name, path string, arguments ...string) {
	c.spec.Machines = append(c.spec.Machines, spec.Machine{Name: name, File: path, Args: arguments, Versions: []string{path}})
}

// Setenv sets an environment variable with which a machine's process starts.
func (c *Cluster) Setenv(machine, key, value string) {
	c.env = append(c.env, variable{machine, key + "=" + value})
}

// Upgrade adds a later version to a machine of [Cluster.Program]: another main package, or the
// same one with @VERSION after its path. It gets the same arguments and the same disk. The
// path has to be a constant too.
//
// A search then restarts the machine with its next version now and then, and with its previous
// version if the faults include [Downgrade]. Scenarios and [Cluster.Use] name a version by what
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

// CopyFS is like [Cluster.WriteFile] for all files and directories of fsys, which it puts below
// dir. Executable files stay executable.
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

// Ready says that a machine is ready once it has printed a line that contains text, on standard
// output or standard error. With no machines it applies to all. If several texts apply to a
// machine, it has to print all of them, after every start.
//
// Clients begin when every running machine is ready, and [Cluster.Start] waits until its machine is
// ready. After the faults, a machine that is not ready within [Cluster.Recovery] fails the run. The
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

// Traffic holds bytes that one machine has sent to another, for the function of [Cluster.Messages]
// to decode.
type Traffic struct {
	From, To string // machines
	Reply    bool   // the bytes were sent from the port, not to it
	Offset   int    // how many bytes came before in this direction of the connection; 0 in a datagram
	Data     []byte // the rest of a datagram, or what has arrived of a stream
}

// Messages makes timelines show the messages to and from a port by name, and not as bytes. The
// function name decodes the first message in the traffic, and returns its text and its size in
// bytes. There are three special results:
//
//   - Size 0 asks for more bytes of a stream.
//   - A negative size gives up, and the rest of the stream is shown as bytes.
//   - An empty text hides the message, which is useful for heartbeats.
//
// The function is called after the run, in another process, so it cannot change the run or see its
// variables.
func (c *Cluster) Messages(port int, name func(Traffic) (text string, size int)) {
	c.spec.Protocols = append(c.spec.Protocols, spec.Protocol{Port: port, Name: func(s spec.Segment) (string, int) { return name(Traffic(s)) }})
}
