//go:build go1.27

package narrate

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// Bounds of a description.
const (
	maxDepth    = 6 // also ends a cycle of pointers
	maxElements = 4
	maxBytes    = 24
	maxRunes    = 300
)

// describe returns a message on one line: the result of its String method, or else its type and
// its nonzero fields. Unlike %v it prints no addresses, which would differ between runs.
func describe(msg any) string {
	v := reflect.ValueOf(msg)
	text := format(v, maxDepth)
	if target := reflect.Indirect(v); target.Kind() == reflect.Struct && !isStringer(v) {
		text = target.Type().Name() + " " + text[1:len(text)-1] // without the braces
	}
	runes := []rune(strings.Join(strings.Fields(text), " "))
	switch {
	case len(runes) == 0:
		return `""`
	case len(runes) > maxRunes:
		return string(runes[:maxRunes]) + "…"
	}
	return string(runes)
}

func isStringer(v reflect.Value) bool {
	return v.CanInterface() && v.Type().Implements(reflect.TypeFor[fmt.Stringer]())
}

func format(v reflect.Value, depth int) string {
	switch {
	case !v.IsValid():
		return "nil"
	case depth == 0:
		return "…"
	case isStringer(v):
		return fmt.Sprint(v) // which survives a panic of the method
	}
	switch v.Kind() {
	case reflect.Interface:
		return format(v.Elem(), depth)
	case reflect.Pointer:
		return format(v.Elem(), depth-1)
	case reflect.Struct:
		return formatStruct(v, depth-1)
	case reflect.Slice, reflect.Array:
		return formatList(v, depth-1)
	case reflect.Map:
		return formatMap(v, depth-1)
	case reflect.Chan, reflect.Func, reflect.UnsafePointer:
		return v.Kind().String()
	}
	return fmt.Sprint(v)
}

func formatStruct(v reflect.Value, depth int) string {
	var fields []string
	for i := range v.NumField() {
		f := v.Field(i)
		isEnum := reflect.Int <= f.Kind() && f.Kind() <= reflect.Uint64 && isStringer(f) // its zero has a name
		if !f.IsZero() || isEnum {
			fields = append(fields, v.Type().Field(i).Name+":"+format(f, depth))
		}
	}
	return "{" + strings.Join(fields, " ") + "}"
}

func formatList(v reflect.Value, depth int) string {
	if v.Type().Elem().Kind() == reflect.Uint8 {
		return formatBytes(v)
	}
	var elements []string
	for i := 0; i < v.Len() && i <= maxElements; i++ {
		elements = append(elements, format(v.Index(i), depth))
	}
	return bracket(elements)
}

// formatBytes returns bytes as text if they are printable, or else the first bytes in hexadecimal.
func formatBytes(v reflect.Value) string {
	var data []byte
	printable := true
	for i := 0; i < v.Len() && i <= maxRunes; i++ {
		b := byte(v.Index(i).Uint())
		data = append(data, b)
		printable = printable && (' ' <= b && b <= '~' || b == '\n')
	}
	switch {
	case len(data) == 0, printable && strings.TrimSpace(string(data)) != "": // white space alone would vanish
		return string(data)
	case len(data) > maxBytes:
		return fmt.Sprintf("%#x…", data[:maxBytes])
	}
	return fmt.Sprintf("%#x", data)
}

func formatMap(v reflect.Value, depth int) string {
	var elements []string
	for it := v.MapRange(); it.Next(); {
		elements = append(elements, format(it.Key(), depth)+":"+format(it.Value(), depth))
	}
	slices.Sort(elements)
	return bracket(elements)
}

func bracket(elements []string) string {
	if len(elements) > maxElements {
		elements = append(elements[:maxElements], "…")
	}
	return "[" + strings.Join(elements, " ") + "]"
}
