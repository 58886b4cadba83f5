//go:build !go1.27

package syscall

import _ "unsafe"

// Assembly in golang.org/x/sys/unix calls gettimeofday. Later releases say so themselves.
//
//go:linkname gettimeofday
