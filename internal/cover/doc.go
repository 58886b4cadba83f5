// Package cover is the model of functional coverage: what there is to cover,
// what was covered, and what was not.
//
// A [Profile] has items, and each item has bins. A bin is a situation that is counted. A coverpoint
// has a bin for each class of its values, and a cross for each combination of such classes. The
// bins of transitions and sequences are orders of events. A property, such as sometimes, has a bin
// for each outcome. A profile also has the bins that were never hit, so that holes are visible.
//
// A profile has the edges of the control flow graph as well. They are never
// counted together with bins: an edge says that code was reached, a bin that a
// situation occurred.
//
// A search of bytes or nodes adds a reading for each annotation without bins: the record of a max,
// or the values of a set. A struct appears as its type and a hash. A reading begins again when the
// text of its annotation changes. Readings are part of no percentage. A reading is over all keys
// and contexts, and has the first 256 values of a set.
//
// # Automatic crosses
//
// The search of a cluster adds crosses that no annotation has declared; see [Cross]. They have bins
// and holes as the items do, and are counted separately too.
//
// There are eight, with these rows and columns:
//
//	arguments   operations, and the values of arguments and settings, such as mode=2
//	situations  operations, and "no fault", "a replica away", "a replica catching up", "a new leader"
//	            and "a restart after it"
//	pairs       the previous operation on an object, and the next one
//	states      annotated states and the system calls, log calls and error paths at which a step has
//	            acted, and faults and operations, such as "kill it" and "do compact"
//	changes, places, gaps, timers
//	            the lists of simple cases that the search tries (the sweep), which have their own rules
//	            for hits and for giving up
//
// The leader is taken to be the server that sends most packets to its peers, so in a system without leaders that
// column says little.
//
// In the cross "situations", a replica is away while it is down, paused or partitioned from all other
// servers. It is then catching up for half a second. A leader is new for a second. A call counts for
// an absence only if it returns before the replica is back. In the cross "pairs", both calls have to
// return before the next step.
//
// A situation or fault that no run has had is not a hole, because the harness may rule it out. After
// a change of the code, a cross keeps only the bins that the search meets again, so that a removed
// operation leaves no holes.
//
// A bin of an automatic cross is hit by a request that has succeeded, or by a fault. The search gives up a hole
// after several tries, for example because nothing creates what the operation needs.
//
// # Files
//
// A campaign directory has three files of coverage:
//
//   - coverage.json is the profile, as [Profile.Encode] writes it. The fields of a bin are those of
//     [Bin]. An automatic cross has Columns and Rows. In a row, At, Hits and Tries have one number for
//     each bin, and At is the index of the bin's column. GivenUp lists bins by their index in At.
//   - coverage/inputs.json lists the bins that each [Input] covers.
//   - coverage/code.json identifies the [Code] that the search has run.
//
// To add a report of coverage, write a function from a [Profile] to an io.Writer, and give it a flag in
// cmd/ijongo/cover_files.go.
//
// # What counts
//
// A bin is wanted unless its kind says otherwise: a hit of a never bin fails the
// run, and an info bin is only counted. A wanted bin is covered if it has as many
// hits as its item's AtLeast.
//
// The percentage of an item is the share of its wanted bins that are covered. The
// percentage of a group, of a package and of the whole program is the weighted
// mean over its items, as for covergroups in IEEE 1800, so that a cross of a
// thousand bins does not drown a coverpoint of three. Items without wanted bins
// are left out. Without any wanted bin nothing is measured, and the percentage is 0.
package cover
