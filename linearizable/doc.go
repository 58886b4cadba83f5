// Package linearizable checks that a history is linearizable: that every operation appears to take
// effect at one instant between its call and its return. Use it for a data type that package
// workload does not cover. workload.Register has its own check, and does not need this package.
//
// The package uses porcupine (https://github.com/anishathalye/porcupine). It is a separate module,
// so that the runtime module stays free of dependencies. It works with any version of the runtime:
//
//	go get github.com/ijongo/ijongo/linearizable
//
// [Check] gives up after a number of steps instead of a timeout, because computing takes no
// simulated time, and because the result must not depend on the speed of the host.
package linearizable
