// Package tables is a replicated store of small tables, each of which may have an index of its values.
//
// The bug: rename with the option overwrite replaces the row at its destination without removing that
// row from the index. If the two rows had different values, the index keeps an entry that no row has.
//
// The shape: one option of one call.
package tables
