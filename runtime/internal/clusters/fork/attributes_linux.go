//go:build go1.27

package fork

import (
	"strings"
	"syscall"
)

// An attribute is an extended attribute of a file.
type attribute struct {
	name  string
	value []byte
}

// attributes returns those of a file that a copy needs. The labels of a security module are the host's to give.
func attributes(file string) (all []attribute, err error) {
	names, err := sized(func(b []byte) (int, error) { return syscall.Listxattr(file, b) })
	if err == syscall.EOPNOTSUPP {
		return nil, nil
	}
	if err != nil {
		return nil, pathError("listxattr", file, err)
	}
	for name := range strings.SplitSeq(string(names), "\x00") {
		if name == "" || strings.HasPrefix(name, "security.") && name != "security.capability" {
			continue
		}
		value, err := sized(func(b []byte) (int, error) { return syscall.Getxattr(file, name, b) })
		if err != nil {
			return nil, pathError("getxattr", file, err)
		}
		all = append(all, attribute{name, value})
	}
	return all, nil
}

// sized returns the answer of a call that, without a buffer, tells how large one has to be.
func sized(call func([]byte) (int, error)) ([]byte, error) {
	n, err := call(nil)
	if err != nil || n == 0 {
		return nil, err
	}
	b := make([]byte, n)
	if n, err = call(b); err != nil {
		return nil, err
	}
	return b[:n], nil
}

func setAttributes(file string, all []attribute) error {
	for _, a := range all {
		if err := syscall.Setxattr(file, a.name, a.value, 0); err != nil {
			return pathError("setxattr", file, err)
		}
	}
	return nil
}
