//go:build go1.27

package cluster

import "github.com/ijongo/ijongo/runtime/tool/wire"

// Lost returns an error that marks a written value as missing. Its text is the value. If a check
// returns the error, wrapped or not, or passes it to [Cluster.Violated], "ijongo explain" traces
// the bytes of the value through the messages and files of the run:
//
//	return fmt.Errorf("%s lacks %w", machine, cluster.Lost(value, present...))
//
// In others, pass further values that were acknowledged. They let explain tell a missing value from
// an encoded value: if it cannot find the others either, for example because of TLS, it says so.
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
