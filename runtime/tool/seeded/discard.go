//go:build go1.27

package seeded

import (
	"io"
	"reflect"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Discards reports whether a log.Logger, whose method Writer it gets, can do without a line that formats the operands.
// Any but numbers and strings are still formatted: their String methods may take a lock, or race.
func (*Place) Discards(writer func() io.Writer, operands ...any) bool {
	// To the race detector, the lock that Writer takes would order all goroutines that log.
	return !(probe.Run{}).Race() && draw.On() && areScalars(operands) && writer() == io.Discard
}

func areScalars(operands []any) bool {
	for _, operand := range operands {
		list, isList := operand.([]any)
		kind := reflect.ValueOf(operand).Kind()
		if kind > reflect.Complex128 && kind != reflect.String && !(isList && areScalars(list)) {
			return false
		}
	}
	return true
}
