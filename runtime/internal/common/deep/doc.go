//go:build go1.27

// Package deep copies, hashes and inspects values of any type, with all that they refer to.
// It stands in for the encoding that a real message or disk record goes through.
//
// Reflection is too slow for every message, so it only turns each type into a plan:
// a flat list of the type's fields with their offsets. Copy, Hash and Shares follow the plans.
//
// Some values are never changed, and programs compare them by address. A copy shares them with the original:
// errors, time zones, elliptic curves, reflect.Type, unique.Handle (and so netip.Addr),
// and the description of a protobuf message's type. Strings are shared too.
package deep
