//go:build go1.27

// Package hashing computes hashes that are the same in every process and every release. Stored coverage and
// the meaning of saved inputs depend on them.
package hashing

import (
	"math"
	"reflect"
)

// FloatBits is one pattern for -0 and 0, and one for all NaNs.
func FloatBits(v float64) uint64 {
	if v != v {
		return 0x7FF8000000000001
	}
	return math.Float64bits(v + 0)
}

// Fold folds a number into h.
func Fold(h, v uint64) uint64 { return Mix(h ^ v*0xC2B2AE3D27D4EB4F) }

// Mix is the finaliser of SplitMix64 (Steele, Lea, Flood, "Fast splittable
// pseudorandom number generators", 2014).
func Mix(x uint64) uint64 {
	x = (x ^ x>>30) * 0xBF58476D1CE4E5B9
	x = (x ^ x>>27) * 0x94D049BB133111EB
	return x ^ x>>31
}

// Typed folds the type, and the value if it is valid, which that of a nil
// interface is not.
func Typed(h uint64, v reflect.Value, follow bool) uint64 {
	if !v.IsValid() {
		return Fold(h, 0)
	}
	return Value(Text(h, v.Type().String()), v, follow)
}

// Text folds a string into h.
func Text(h uint64, s string) uint64 {
	for i := range len(s) {
		h = (h ^ uint64(s[i])) * 0x100000001B3
	}
	return Fold(h, uint64(len(s)))
}

// Value folds the content of v into h. An address counts only as nil or not, and a slice as its length.
// With follow, a pointer at the top counts as what it points to.
func Value(h uint64, v reflect.Value, follow bool) uint64 {
	switch v.Kind() {
	case reflect.Bool:
		if v.Bool() {
			return Fold(h, 1)
		}
		return Fold(h, 0)
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return Fold(h, uint64(v.Int()))
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64, reflect.Uintptr:
		return Fold(h, v.Uint())
	case reflect.Float32, reflect.Float64:
		return Fold(h, FloatBits(v.Float()))
	case reflect.Complex64, reflect.Complex128:
		return Fold(Fold(h, FloatBits(real(v.Complex()))), FloatBits(imag(v.Complex())))
	case reflect.String:
		return Text(h, v.String())
	case reflect.Struct:
		for i := range v.NumField() {
			h = Value(h, v.Field(i), false)
		}
		return h
	case reflect.Array:
		for i := range v.Len() {
			h = Value(h, v.Index(i), false)
		}
		return h
	case reflect.Slice:
		return Fold(h, uint64(v.Len()))
	case reflect.Interface:
		return Typed(h, v.Elem(), false)
	}
	return reference(h, v, follow)
}

func reference(h uint64, v reflect.Value, follow bool) uint64 {
	switch {
	case v.Kind() == reflect.UnsafePointer:
		return h
	case v.IsNil():
		return Fold(h, 0)
	case follow && v.Kind() == reflect.Pointer:
		return Value(Fold(h, 1), v.Elem(), false)
	}
	return Fold(h, 1)
}
