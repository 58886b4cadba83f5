//go:build go1.27

// Package calls turns any Go client into a workload. Every exported method becomes an operation
// ([cluster.Cluster.Move]) that the search calls with generated arguments. That finds panics,
// deadlocks and replicas that disagree, without a model of the system:
//
//	calls.Client{
//		Connect: func(machine string) (*kv.Client, error) { return kv.Dial(machine + ":7000") },
//		Skip:    []string{"Import*", "TableConfig.Region"},
//		Values:  map[string][]string{"filter": {"n0", "n*"}},
//	}.Attach(c)
//
// Each call is a step of the scenario, so shrinking removes the calls that a failure does not need:
//
//	after 5ms: do CreateTable config.Name=n0 config.Replicas=3 on a
//	after 1ms: do Table.Put key=n1 value=v0 WithLease=@LeaseID on b
//
// # Methods
//
// The operations are the methods of the client, of its exported fields ("KV.Put"), and of its
// handles ("Table.Put").
//
// A handle is an object that a call returns and on which further calls can be made, such as an open
// table. Its type has to belong to the client's project, and to have a method that takes a context
// or may fail. A handle may also arrive through a channel, an iterator or a callback.
//
// A step uses the latest handle that was made at its machine, or at any machine if there is none.
// The step's first argument can select a different handle: table=n0 is the latest handle for the
// name n0, and table=previous and table=first select by age. Handles are not numbered, so that a
// step keeps its meaning when shrinking removes other steps. To call an operation of your own only
// once a handle exists, set its Needs to the kind of handle, such as "Table".
//
// A chain of calls on a builder is one step: "do Txn.Commit If.Version=n0 Then.OpPut.key=n1".
// Channels, iterators, readers and gRPC streams are read until they end. A stream that can send is
// a handle ("WatchStream.Send"). Calls on such a stream take turns, because grpc-go requires that.
//
// # Arguments
//
// Each exported field of a struct is a separate argument, such as config.Name. In a message of
// protobuf's Opaque API, so is each field with a setter. Every call sets the fields for names,
// keys, values and replicas. The remaining fields are optional, and each run uses only a few of
// them. Variadic options are optional too, and are named after their function, such as WithLease. A
// pointer, an element of a slice, an option or a oneof is set only if the step gives an argument
// within it.
//
// The search picks among a few values, which depend on the argument's type and name. A scenario may
// give any value, in these forms:
//
//	strings, bytes, readers   n0, "some text", x*5000 (a repetition)
//	integers, floats, bools   as in Go
//	enums                     the name of a constant, or its value
//	durations, times          1.5s; +1s or -1s from now, or as in RFC 3339
//	protobuf's Timestamp      expiry.Seconds=+1s, like a time, or as a number
//	slices of these           "n0,n1", as in CSV
//	maps                      m.key=n0 m.value=v0
//	slices of structs         list.Name=n0 list.2.Name=n1
//	contexts                  ctx=20ms, the deadline
//	identifiers               @LeaseID, the latest that a call has returned; @LeaseID~1, the one
//	                          before; @revision-1, one less; zero if there is none
//
// Identifiers are the results whose names or types end in ID or Token, and counters such as
// revision, sequence, index and offset, also in a oneof. Callbacks return zero values. At its
// start, a search lists the parameters that it cannot fill, such as a struct with neither exported
// fields nor a constructor. Supply those with [Client.Funcs].
//
// Reflection cannot see parameter names, constants or functions, so ijongo reads them from the
// source when it builds the harness. For that, the type of the function that is assigned to
// [Client.Connect] has to be known at compile time. Otherwise parameters are named arg1, arg2 and
// so on, enums are numbers, and only the options in [Client.Funcs] are used.
//
// A stored scenario has every argument that its calls use. The exception is an option that is
// passed to a constructor. Its arguments are not in the step, and always have their first values.
//
// # Constants of the servers
//
// Servers often mishandle a name that they use themselves, or a size at one of their limits. So an
// argument gets up to 24 further values, which the search picks now and then. They come from
// constants in the instrumented code and in the module of each Program:
//
//	names      strings that the code joins into paths, compares with names or concatenates,
//	           such as the name of a directory; and names as long as a limit, such as x*255
//	payloads   as long as a limit of bytes, up to 2 MiB
//	sizes      a limit of bytes, up to 2 MiB
//	integers   a limit of a count, up to 10,000
//
// A constant is a limit if its name contains max, limit or thresh, or if the code tests whether a
// length, a size or a count exceeds it. The search also tries the values just above and below a
// limit. It ranks constants by how and how often the code uses them, and prefers a limit whose name
// shares words with the argument's name.
//
// To keep these values from an argument, give it [Client.Values].
//
// # Failures
//
// A call may return an error without failing the run, because many generated calls are invalid. A
// panic in the client and a call that never returns do not fail the run either, but the report says
// where they happened. All three outcomes guide the search.
//
// A deadlock in the client is only noted too, because the search calls it in ways that its authors may have ruled
// out. So is a call or a request that merely waits for long, because a long poll does that on purpose.
//
// After Close, or when a connection seems broken, the next call connects again. If a step cannot
// call its method because there is no connection or no handle, the step has no effect, and its
// scenario does not pass.
//
// A run fails if a server panics, exits or violates an assertion. It also fails if a server logs a
// panic that it has recovered from, either a panic in a handler of net/http or a runtime error such
// as a nil dereference. There are two final checks:
//
//   - "no server is deadlocked": no goroutine is stuck at a sync.Mutex or sync.RWMutex. The failure
//     says who holds the lock.
//   - "every server answers": [Client.Probe] returns on a new connection. An error counts as an answer
//     if a server has sent it, whatever its text says. If no call of Connect has succeeded in the run,
//     its error fails the check.
//
// After a call that adds or removes a server, a correct server may be silent or exit. Name such methods
// in [Client.Membership], and these checks only print "not decided" after them. To turn a check off, name
// it in -known.
//
// # Views
//
// A view is the answers of all read-only methods, taken once the cluster is quiet. The view has to
// be the same through every machine, after a change of the leader, and after a restart, if the
// cluster's faults allow restarts.
//
// A method is part of the view if its name says that it reads, as with Get and Status, or if its calls never made a
// server write to disk or send to a peer. A view calls these methods with the names that the run has used, and with
// the names and IDs that it finds in answers. Views have these limits:
//
//   - The order of a list is ignored, also that of the lines in a text. Any other order within a text is compared.
//   - A list with 1,000 elements or more is not compared, nor what an io.Reader has after 4 MiB. The run is then not
//     decided, unless a mask names that value.
//   - A method that decodes into a parameter of type any is not part of a view. Wrap it in one that returns its
//     data.
//   - If a range has more than 16 sequence numbers, only its two ends are read.
//   - A replica that never answers a read is compared only if it becomes the leader.
//   - The runs of -engine afl have no views.
//   - While an object matches a pattern such as Storage=Memory in Volatile or Local, totals and lists are not
//     compared.
//
// Some fields, such as an uptime, differ in nearly every run even without faults. These fields are
// masked, which means that they are not compared. The first search lists them in testdata/masks.
// Read that list before you commit it, because a mask can hide a bug.
//
// If ijongo does not recognize that a method only reads or changes no answer, name it in
// [Client.Reads] or [Client.Neutral]. Name the answers that may differ in [Client.Volatile] or
// [Client.Local]. The full rules are in docs/reference/views.md in the repository.
//
// # Limitations
//
// Views do not show that an answer is right, or that an acknowledged write has survived. To check
// that, add a [github.com/ijongo/ijongo/runtime/workload] on names that the generated calls do not
// use.
//
// The client should be safe for concurrent use, because the calls at a machine share it. A panic in
// a goroutine that the client has started ends the run.
//
// The package guesses from English words in their names what methods and fields mean, and so what to
// try. No such guess lets a failure pass. A recursive field stays zero, and so does a field that is more
// than five structs deep.
//
// The package needs a toolchain of Go 1.27 or later, whatever your go.mod says, and no other module.
package calls
