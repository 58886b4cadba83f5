// Package calls makes a workload of any client. Every exported method becomes a move
// ([cluster.Cluster.Move]), whose arguments the search draws:
//
//	calls.Client{
//		Connect: func(machine string) (*kv.Client, error) { return kv.Dial(machine + ":7000") },
//		Skip:    []string{"Import*", "TableConfig.Region"},
//		Values:  map[string][]string{"filter": {"n0", "n*"}},
//	}.Attach(c)
//
// Each call is a step of the scenario, and shrinks like a fault:
//
//	after 5ms: do CreateTable config.Name=n0 config.Replicas=3 on a
//	after 1ms: do Table.Put key=n1 value=v0 WithLease=@LeaseID on b
//
// # Methods
//
// The moves are the methods of the client, of its exported fields ("KV.Put"), and of the handles
// that calls return ("Table.Put"). A handle is a value of a type in the client's project with a method
// that takes a context or may fail. It may come in a result, through a channel or an iterator, or to a
// callback. A step uses the latest handle that was made at its machine, or else at any. Its first
// argument may select another: table=n0 is the latest for that name, and there are previous and
// first. So a step keeps its meaning when others are removed.
//
// A move of your own can need a kind of handle, such as "Table".
//
// A builder is one step: "do Txn.Commit If.Version=n0 Then.OpPut.key=n1". Channels, iterators, readers
// and the streams of gRPC are read until they end. A stream that can send is a handle ("WatchStream.Send").
// Its calls take turns, as grpc-go requires.
//
// # Arguments
//
// A struct is an argument for each exported field, and a message of protobuf's Opaque API for each
// field that has a setter. Fields for names, keys, values and replicas are
// required; the others are optional, and each run uses a few. So are variadic options, by the
// name of their function. A pointer, an element of a slice, an option or a oneof is there if a step
// has one of its arguments. The search draws a few values for each type and name, and a scenario may
// have any:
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
// Identifiers are the results whose names or types end in ID or Token, and counters such as revision,
// sequence, index and offset, also in a oneof. Callbacks return zero values. A search begins by naming the
// parameters of which nothing can be filled, such as a struct without exported fields or a constructor.
//
// Reflection has no names of parameters, and knows no constants or functions. So ijongo adds them to
// the build, if it sees the type of the function that is assigned to [Client.Connect]. Otherwise
// parameters are arg1, arg2 and so on, enums are numbers, and options are those of [Client.Funcs].
//
// A stored scenario has every argument that its calls use. Only an option within a constructor
// has no arguments in the step: it gets the first values.
//
// # Constants of the servers
//
// Now and then the search draws one of up to 24 further values, which come from the code that ijongo
// instruments, and from the module of each Program:
//
//	names      strings that the code joins into paths, compares with names or concatenates,
//	           such as the name of a directory; and names as long as a limit, such as x*255
//	payloads   as long as a limit of bytes, up to 2 MiB
//	sizes      a limit of bytes, up to 2 MiB
//	integers   a limit of a count, up to 10,000
//
// A limit is a constant with max, limit or thresh in its name, or one that a length, a size or a count is
// tested to exceed. It comes with the values just above and below. Constants rank by how they are used
// and how often, and a limit comes first if its name has words of the argument's name. An argument that
// has [Client.Values] gets no such values, and neither does a harness that requires the runtime of
// 3756d54 or earlier.
//
// # Failures
//
// An error of a call is feedback, and so is a panic of the client or a call that does not return. The report
// notes those two, with their place. After Close, and when a connection seems broken, the next call connects
// again. A step whose method is not called, for lack of a connection or a handle, has no effect: its scenario
// does not pass.
//
// A run fails if a server panics, exits or violates an assertion. So it does if a server logs a panic that
// it has recovered from: a handler's in net/http, or an error of Go's runtime such as a nil dereference.
// There are two final checks:
//
//   - "no server is deadlocked": no goroutine waits for a sync.Mutex or sync.RWMutex for long. The failure
//     says who holds the lock.
//   - "every server answers": [Client.Probe] returns on a new connection. Any error counts as an answer,
//     unless it speaks of a timeout, a wrong address, or a connection that is refused or closed. If no call of
//     Connect has succeeded in the run, its error fails the check.
//
// After a call such as MemberRemove or AddPeer a correct server may be silent, so these checks
// only print "not decided". After a removal it may exit too. -known turns a check off.
//
// # Views
//
// A view is all that the reading methods say once the cluster is quiet. It has to be the same through every
// machine, after a change of the leader, and after a restart, as far as the cluster's faults allow one. Fields
// that differ in nearly every run without faults, such as an uptime, are masked. The first search writes
// them to testdata/masks, to be read and committed.
//
// [Client.Reads] and [Client.Neutral] name the methods that are not recognized, and [Client.Volatile] and
// [Client.Local] what may differ. docs/reference/views.md in the repository has the rules. A harness that requires the
// runtime of 3756d54 or earlier has views only if it sets one of these four.
//
// # Limitations
//
// Views do not show that an answer is right, or that an acknowledged write is there: add a
// [github.com/ijongo/ijongo/runtime/workload] on names that the calls do not draw. The calls at a machine
// share one client and overlap, so it should be safe for that. A panic in one of its own goroutines ends the
// run. Names are read as English. A type in itself, and what lies more than five structs deep, stays zero.
//
// The package is compiled into targets: Go 1.17 syntax, and std only.
package calls
