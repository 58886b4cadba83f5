// Package screen is the full-screen view of a campaign: what it covers and how that grows,
// what its arms and channels find, which holes are left, and the last finds. It does not
// matter whether the campaign runs in this process or is followed through its directory.
//
// This package is a part of the ijongo tool. A harness need not import it.
package screen
