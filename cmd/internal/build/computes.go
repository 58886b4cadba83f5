package build

import (
	"debug/elf"
	"regexp"
	"slices"
	"strings"
)

// harmlessLibraries matches the shared libraries that do nothing unless a program calls them.
var harmlessLibraries = regexp.MustCompile(`^(lib(c|m|dl|rt|pthread|resolv|gcc_s)\.|ld-)`)

// harmlessCalls matches the functions of the C library with which no program reaches a file of its own choice.
var harmlessCalls = regexp.MustCompile(`^_*(` + strings.Join([]string{
	// These compute.
	`malloc|calloc|realloc|free|posix_memalign|aligned_alloc|mem[a-z]+|str[a-z]+|bcmp|bzero|qsort|qsort_r|bsearch|v?snprintf|ctype_\w+`,
	`(a?sin|a?cos|a?tan|atan2|exp|exp2|log|log2|log10|pow|sqrt|ceil|floor|round|fmod|frexp|ldexp)[fl]?|clock`,
	// These need an open file, and only the standard output and error are.
	`stdout|stderr|v?f?printf|f?puts|fputc|putchar|fwrite|fflush|perror`,
	// The compiler, the Go runtime and the standard library of Go use these.
	`libc_start_main|cxa_finalize|errno_location|stack_chk_fail|stack_chk_guard|assert_fail|tls_get_addr|gmon_start__|ITM_\w+|abort`,
	`pthread_\w+|sig[a-z]+|nanosleep|mmap|munmap|mallopt|sysconf|setenv|unsetenv|clearenv|set(e|re|res)?[ug]id|setgroups`,
	`getaddrinfo|freeaddrinfo|getnameinfo|gai_strerror|res_n?(init|search|close)|get(pwuid|pwnam|grgid|grnam)_r|getgrouplist`,
}, "|") + `)(_chk)?$`)

// OnlyComputes reports whether the C code of a program, if it has any, is known to open no file. That is so if all
// that it imports is harmless. It is not known of a file that cannot be read, or that has the C library linked in.
func OnlyComputes(program string) bool {
	f, err := elf.Open(program)
	if err != nil {
		return false
	}
	defer f.Close()
	if f.Section(".dynsym") == nil {
		return f.Section(".eh_frame") == nil // only a C compiler writes that section
	}
	libraries, err := f.ImportedLibraries()
	if err != nil || slices.ContainsFunc(libraries, func(name string) bool { return !harmlessLibraries.MatchString(name) }) {
		return false
	}
	symbols, err := f.DynamicSymbols()
	// The linker gives a version to all that glibc defines. A weak symbol without one is a hook that nothing fills, as
	// zstd has them.
	hasVersions := slices.ContainsFunc(symbols, func(s elf.Symbol) bool { return s.Version != "" })
	return err == nil && !slices.ContainsFunc(symbols, func(s elf.Symbol) bool {
		isEmptyHook := hasVersions && s.Version == "" && elf.ST_BIND(s.Info) == elf.STB_WEAK
		return s.Section == elf.SHN_UNDEF && !isEmptyHook && !harmlessCalls.MatchString(s.Name)
	})
}
