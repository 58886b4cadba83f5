//go:build go1.26

package afl

const sysMemfdCreate = 279
