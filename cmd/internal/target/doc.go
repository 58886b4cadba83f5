// Package target decides what is built, and how: the package and its fuzz function, tags, versions
// of dependencies, sidecars, and the environment of the go command and of the binary.
//
// A [Source] is where targets come from: a checkout, which the go command builds, or a bundle,
// which has them built. Callers need not know which. A bundle refuses settings that it was not
// made with, and never calls the go command.
//
// [Source.Open] returns the [Target] that a [Spec] describes. The other Open methods read the
// Spec from a campaign directory or a scenario, whose settings they do not trust. A target keeps
// its settings to itself, so one process can have many.
//
// [Source.Tests] does the same for tests that run with seeds, and [Source.Pack] makes a bundle.
package target
