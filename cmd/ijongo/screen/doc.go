// Package screen is the full-screen view of a campaign: its failures, what its runs have done,
// and what they cover. It does not matter whether the campaign runs in this process or is
// followed through its directory.
package screen
