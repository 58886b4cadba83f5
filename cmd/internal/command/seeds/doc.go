// Package seeds is the policy of ijongo test with seeds: which seeds run, and which findings fail
// a build. Package flake runs the tests and explains their failures.
//
// A [Search] runs tests while their packages are built. A seed that has failed once proves little
// by passing, as it is another schedule after any edit, so a replay goes on with the seeds after
// it. A [Gate] turns findings into notes, and a [Result] gives the exit code.
package seeds
