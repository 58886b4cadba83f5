// Package ucis writes and reads coverage in the XML interchange format of
// UCIS 1.0, the Unified Coverage Interoperability Standard of Accellera, which
// tools for hardware verification exchange.
//
// This package is a part of the ijongo tool. A harness need not import it.
//
// # Export
//
// A package becomes a UCIS instance, and a group becomes a covergroup with one instance. A point
// becomes a coverpoint with ranges, transitions become a coverpoint with sequences, and a cross
// stays a cross. A sequence becomes a coverpoint of its prefixes. A property with at most one goal
// becomes an assertion. A maybe has two goals, so it becomes a coverpoint of the group
// "properties". Bins that must not be hit are marked illegal, and bins that are only counted are
// marked ignored. Edges are left out, because UCIS ties them to statements, which a profile does
// not record.
//
// UCIS needs numbers for the bounds of a range and the values of a sequence. A bin such as 2..7 has
// its own numbers. Any other bin gets its index within its point, and its name says what it means.
// Whatever UCIS cannot express is stored in user attributes named ijongo, so importing an exported
// file loses only the edges.
//
// # Import
//
// Covergroups and assertions of any tool are read; a coverpoint that has
// ranges and sequences becomes a point and transitions. Default and ignored
// bins, and all bins of weight 0, count as information. Goals in percent are
// not taken over. Other kinds of coverage are left out, and Read says so.
package ucis
