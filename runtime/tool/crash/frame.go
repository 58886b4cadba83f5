//go:build go1.27

package crash

import "strings"

// roots are the first elements of the import paths in the standard library.
const roots = " archive arena bufio bytes cmp compress container context crypto database debug embed encoding errors expvar" +
	" flag fmt go hash html image index internal io iter log maps math mime net os path plugin reflect regexp runtime simd" +
	" slices sort strconv strings structs sync syscall testing text time unicode unique unsafe uuid vendor weak "

// Standard reports whether the function belongs to the standard library. It goes by the import path,
// as a program that was built with -trimpath does not know its GOROOT.
func (f Frame) Standard() bool { return strings.Contains(roots, " "+before(f.pkg(), "/")+" ") }

// Own reports whether the function belongs to ijongo's module runtime.
func (f Frame) Own() bool {
	return strings.HasPrefix(f.pkg()+"/", module+"/") && !strings.Contains(f.Pos, "_test.go:")
}

// Short returns the function without type arguments, and with the last element of its import
// path, or the last two if that is a major version: wal.(*WAL).Save, badger/v4.Open.
func (f Frame) Short() string {
	name, pkg := f.Func, f.pkg()
	if open, end := strings.IndexByte(name, '['), strings.LastIndexByte(name, ']'); 0 <= open && open < end {
		name = name[:open] + name[end+1:]
	}
	slash := strings.LastIndexByte(pkg, '/')
	if last := pkg[slash+1:]; slash >= 0 && len(last) > 1 && strings.TrimRight(last, "0123456789") == "v" {
		slash = strings.LastIndexByte(pkg[:slash], '/')
	}
	return name[slash+1:]
}
