// Package learner is a registry of members with the bug of etcd 20387: five calls, and a restart.
//
// When the server replays its log, it skips the promotion of a member that its database knows to be
// removed. That member then stays a learner, and the addition of the next learner, which had
// succeeded, is one too many. The server panics, and does so at every start.
package learner
