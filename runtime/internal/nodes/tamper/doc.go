//go:build go1.27

// Package tamper changes one field of a message, as a faulty node could. It works by reflection, on any type.
//
// A field is named by a path of Go names and positions, such as "Cert.Votes[1].Round". Pointers and interfaces do not
// appear in a path. A message that is no struct is called "value".
//
// The package forges nothing. Bytes, strings, times and the sealed types of a harness are atoms, which have no parts. An
// atom can be left out, or be replaced by one from another message, but is never edited.
//
// A path survives a new field, because it has names.
//
// # Protobuf
//
// A message has the same paths with each API (members.go), and its bookkeeping, unknown fields and extensions are left
// alone. A changed message is one that a decoder could return (wire.go): where that never has nil, the zero value takes
// its place.
//
// # What the search passes to this package
//
// An earlier value has the field's type, and comes from the latest 64 messages that faulty nodes have sent or
// received. For a plain number it also has the field's name, and for bytes the name or the length. A message that
// is itself a lie supplies only numbers, bytes and sealed values.
//
// A field seems to name the sender if its value has been fixed for each sender, and different between senders.
// Package strike changes such a field, or a struct around it, only if a liar may name another author.
package tamper
