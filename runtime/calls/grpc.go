//go:build go1.27

package calls

import (
	"errors"
	"reflect"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/protobuf"
)

// This file knows the shapes of what protoc generates, and imports none of it.

// isMessage reports whether t is a message of protobuf, whose methods are all local.
func isMessage(t reflect.Type) bool { return protobuf.IsMessage(indirect(t)) }

// isStream reports whether t is the client's end of a stream of gRPC.
func isStream(t reflect.Type) bool {
	return t.Kind() == reflect.Interface && hasMethod(t, "RecvMsg") && hasMethod(t, "CloseSend")
}

// streamMethods are those of a stream that become operations. Recv is called all the time.
var streamMethods = []string{"Send", "CloseSend", "CloseAndRecv"}

// isBookkeeping reports whether a field of a struct is blank, or one that protobuf keeps for itself.
func isBookkeeping(of reflect.Type, f reflect.StructField) bool {
	own := strings.HasPrefix(f.Name, "XXX_") || f.Name == "state" || f.Name == "sizeCache" || f.Name == "unknownFields"
	return f.Name == "_" || own && isMessage(of)
}

// isTimestamp reports whether t is the message google.protobuf.Timestamp.
func isTimestamp(t reflect.Type) bool {
	if t.Name() != "Timestamp" || !isMessage(t) {
		return false
	}
	seconds, ok := t.FieldByName("Seconds")
	return ok && seconds.Type.Kind() == reflect.Int64
}

// A unixTime is the Seconds of a Timestamp. Its argument is a number, or is written like a time.Time.
type unixTime int64

var unixTimeType = reflect.TypeFor[unixTime]()

// parseUnixTime sets a unixTime.
func parseUnixTime(v reflect.Value, text string) error {
	if n, err := strconv.ParseInt(text, 0, 64); err == nil {
		v.SetInt(n)
		return nil
	}
	var t time.Time
	if parseInto(reflect.ValueOf(&t).Elem(), text) != nil {
		return errors.New("not a time such as +1s, 2030-01-31T12:00:00Z, or the seconds since 1970")
	}
	v.SetInt(t.Unix())
	return nil
}
