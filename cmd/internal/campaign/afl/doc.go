// Package afl starts afl-fuzz on a target and reads its statistics. Package campaign
// uses what it finds.
//
// It works with 4.00c and later. Newer versions get more settings, in the environment.
// Statistics that a version does not have are zero.
package afl
