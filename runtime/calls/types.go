//go:build go1.27

package calls

import (
	"context"
	"io"
	"reflect"
	"strings"
	"sync"
	"time"
)

var (
	contextType  = reflect.TypeFor[context.Context]()
	errorType    = reflect.TypeFor[error]()
	readerType   = reflect.TypeFor[io.Reader]()
	writerType   = reflect.TypeFor[io.Writer]()
	durationType = reflect.TypeFor[time.Duration]()
	timeType     = reflect.TypeFor[time.Time]()
	stringType   = reflect.TypeFor[string]()
	bytesType    = reflect.TypeFor[[]byte]()
	boolType     = reflect.TypeFor[bool]()
)

func indirect(t reflect.Type) reflect.Type {
	if t.Kind() == reflect.Pointer {
		return t.Elem()
	}
	return t
}

// nameOf returns the name of a declared type, or of the one that t points to, without type
// arguments. Other types have none.
func nameOf(t reflect.Type) string {
	if t = indirect(t); t.PkgPath() == "" {
		return ""
	}
	name, _, _ := strings.Cut(t.Name(), "[")
	return name
}

// ownerOf returns the beginning of an import path that the packages of one project share, such
// as "github.com/nats-io".
func ownerOf(t reflect.Type) string {
	elements := strings.SplitN(indirect(t).PkgPath(), "/", 3)
	if len(elements) == 1 || !strings.Contains(elements[0], ".") {
		return elements[0]
	}
	return elements[0] + "/" + elements[1]
}

func isSigned(t reflect.Type) bool   { return reflect.Int <= t.Kind() && t.Kind() <= reflect.Int64 }
func isUnsigned(t reflect.Type) bool { return reflect.Uint <= t.Kind() && t.Kind() <= reflect.Uint64 }
func isInteger(t reflect.Type) bool  { return isSigned(t) || isUnsigned(t) }
func isFloat(t reflect.Type) bool    { return t.Kind() == reflect.Float32 || t.Kind() == reflect.Float64 }

// isText reports whether t is a string, or a slice or array of bytes.
func isText(t reflect.Type) bool {
	k := t.Kind()
	return k == reflect.String || (k == reflect.Slice || k == reflect.Array) && t.Elem() == bytesType.Elem()
}

func isAny(t reflect.Type) bool { return t.Kind() == reflect.Interface && t.NumMethod() == 0 }

// isScalar reports whether one word of a scenario is a value of t.
func isScalar(t reflect.Type) bool {
	return t.Kind() == reflect.Bool || isInteger(t) || isFloat(t) || isText(t) || isAny(t) || t == timeType
}

func isNil(v reflect.Value) bool {
	switch v.Kind() {
	case reflect.Interface:
		return v.IsNil() || isNil(v.Elem())
	case reflect.Pointer, reflect.Chan, reflect.Func:
		return v.IsNil()
	}
	return false
}

// fieldsOf returns the exported fields of a struct or of the one that t points to, without
// those that protobuf keeps for itself.
func fieldsOf(t reflect.Type) (fields []reflect.StructField) {
	if t = indirect(t); t.Kind() != reflect.Struct {
		return nil
	}
	for f := range t.Fields() {
		if f.IsExported() && !strings.HasPrefix(f.Name, "XXX_") {
			fields = append(fields, f)
		}
	}
	return fields
}

// A function is the signature of a function, or of a method without its receiver.
type function struct {
	name     string
	in, out  []reflect.Type
	variadic bool
}

func functionOf(name string, t reflect.Type, receivers int) function {
	f := function{name: name, variadic: t.IsVariadic()}
	for i := receivers; i < t.NumIn(); i++ {
		f.in = append(f.in, t.In(i))
	}
	for out := range t.Outs() {
		f.out = append(f.out, out)
	}
	return f
}

// methodSets has the result of methodsOf for each type: package reflect builds a type for each method.
var methodSets sync.Map

// methodsOf returns the exported methods of a type.
func methodsOf(t reflect.Type) (methods []function) {
	if known, ok := methodSets.Load(t); ok {
		return known.([]function)
	}
	receivers := 1
	if t.Kind() == reflect.Interface {
		receivers = 0
	}
	for m := range t.Methods() {
		if m.IsExported() {
			methods = append(methods, functionOf(m.Name, m.Type, receivers))
		}
	}
	methodSets.Store(t, methods)
	return methods
}

func hasMethod(t reflect.Type, name string) bool {
	_, ok := t.MethodByName(name)
	return ok
}

func (f function) takesContext() bool { return len(f.in) > 0 && f.in[0] == contextType }
func (f function) mayFail() bool      { return len(f.out) > 0 && f.out[len(f.out)-1] == errorType }

// returns reports whether the only result of f has type t.
func (f function) returns(t reflect.Type) bool { return len(f.out) == 1 && f.out[0] == t }

// isGetter reports whether f has no parameter and one result.
func (f function) isGetter() bool { return len(f.in) == 0 && len(f.out) == 1 }

// isErr reports whether f tells why an earlier call has failed.
func (f function) isErr() bool {
	return (f.name == "Err" || f.name == "Error") && f.isGetter() && f.mayFail()
}

// isChannel reports whether f returns a channel on which its receiver delivers.
func (f function) isChannel() bool {
	return f.isGetter() && f.out[0].Kind() == reflect.Chan && f.out[0].ChanDir()&reflect.RecvDir != 0
}

// ends reports whether the receiver is of no use after f, as after Close.
func (f function) ends() bool {
	return ending.has(strings.ToLower(f.name)) && (len(f.in) == 0 || len(f.in) == 1 && f.takesContext())
}

// isRemote reports whether f may talk to a server.
func (f function) isRemote() bool {
	return f.takesContext() || f.ends() || f.mayFail() && !local.has(wordsOf(f.name)[0])
}

// call calls fn, which has the signature f. The last argument of a variadic function is a slice.
func (f function) call(fn reflect.Value, args []reflect.Value) []reflect.Value {
	if f.variadic {
		return fn.CallSlice(args)
	}
	return fn.Call(args)
}

// errorIn returns the error that the last of some results is, or nil.
func errorIn(results []reflect.Value) error {
	if len(results) == 0 || results[len(results)-1].Type() != errorType {
		return nil
	}
	err, _ := results[len(results)-1].Interface().(error)
	return err
}

// isIterator reports whether t is like iter.Seq or iter.Seq2.
func isIterator(t reflect.Type) bool {
	return t.Kind() == reflect.Func && t.NumIn() == 1 && t.NumOut() == 0 &&
		t.In(0).Kind() == reflect.Func && t.In(0).NumOut() == 1 && t.In(0).Out(0) == boolType
}
