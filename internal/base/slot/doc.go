// Package slot hands out directories for builds in the user's cache, where tools that walk the user's source do not
// see them.
//
// A slot has an owner, which is a directory of the user, and a purpose, such as a set of flags. The next build with the
// same owner and purpose gets the same slot, unless a running command still leases it. Slots are not named after their
// content, because without -trimpath the go command finds compiled packages only in the same directory again.
package slot
