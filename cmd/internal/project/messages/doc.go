// Package messages finds out whether the message of a failure can contain a phrase, from the string literals of a
// program. That serves scenarios which expect a part of a message, and do not name their check.
//
// The phrase may just as well be the name of a deleted check. So comments, identifiers, the names of checks and
// ordinary log lines do not count. Some library contains almost any single word, so that counts only in the errors
// of the user's own code, and in the messages of package workload.
package messages
