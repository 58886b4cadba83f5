package cluster

import "github.com/ijongo/ijongo/runtime/fuzz/wire"

// Lost returns an error whose text is a value that a client has written and a check misses. If a
// check returns it, wrapped or not, or passes it to [Cluster.Violated], ijongo explain follows the
// bytes of the value through the messages and files of the run:
//
//	return fmt.Errorf("%s lacks %w", machine, cluster.Lost(value, present...))
//
// The others are values that were acknowledged too. Where they cannot be seen either, as under
// TLS, explain says so. Without them it cannot tell that from a value that is absent.
func Lost(value string, others ...string) error { return &valueError{wire.Lost, value, others} }

// Duplicated is like [Lost], for a value that a check sees twice.
func Duplicated(value string, others ...string) error {
	return &valueError{wire.Duplicated, value, others}
}

type valueError struct {
	fate   wire.Fate
	value  string
	others []string
}

func (e *valueError) Error() string { return e.value }

func (e *valueError) Values() []wire.Value {
	values := []wire.Value{{Text: e.value, Fate: e.fate, Result: wire.Succeeded}}
	for _, text := range e.others {
		values = append(values, wire.Value{Text: text, Result: wire.Succeeded})
	}
	return values
}
