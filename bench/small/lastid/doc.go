// Package lastid is a store of streams with the bug of docs/found/nats-wrong-last-id: one option of one call.
//
// A stream counts the publishes that it has seen, and stops if they are not the stored ones plus the
// rejected ones. A publish that expects another ID than the last message has is rejected without being
// counted, so the next publish stops the stream.
package lastid
