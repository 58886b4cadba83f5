// Package roles is a replicated service of access control. A role has rights of its own and those of
// its ancestors, and each machine keeps the sum ready for checks.
//
// The bug: a machine that installs a snapshot forgets a role that was deleted while it was away, but
// does not compute the rights of that role's descendants again. They keep there what they had inherited.
//
// The shape: particular calls while a replica is away.
package roles
