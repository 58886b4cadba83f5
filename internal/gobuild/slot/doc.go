// Package slot hands out directories for builds in the user's cache, where tools that walk the user's source do not
// see them.
//
// A slot has an owner, which is a directory of the user, and a purpose, such as a set of flags. The next build with the
// same owner and purpose gets the same slot, unless a running command still leases it. Slots are not named after their
// content, because without -trimpath the go command finds compiled packages only in the same directory again.
//
// The slots are in ~/.cache/ijongo/slots, and the directory .ijongo of a package has links to them. Commands
// that build also remove the following, unless it is leased:
//
//   - the temporary directories of killed commands;
//   - builds, overlays and default copies of ijongo instrument that have been unused for 30 days;
//   - the builds of a deleted package, and after a day all but the latest eight builds of any package.
package slot
