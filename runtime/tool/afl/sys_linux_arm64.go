//go:build go1.27

package afl

const sysMemfdCreate = 279
