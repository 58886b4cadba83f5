// Package linearizable checks histories with porcupine
// (https://github.com/anishathalye/porcupine), for a harness with a data type of its own.
// The register of package workload does not need it.
//
// It is a module of its own so that the runtime module has no requirements. It does not
// require the runtime either, and so works with any version of it:
//
//	go get github.com/ijongo/ijongo/linearizable
//
// The limit of [Check] is a number of steps and not a time, since computing takes no time in a
// simulation, and a verdict must not depend on the host.
package linearizable
