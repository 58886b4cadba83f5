// Package migrate converts what earlier releases have stored to the current formats, so that the
// other packages know only those.
//
// The package that owns a format calls one function here, right after it has read the file:
//
//	text, err := os.ReadFile(path)
//	...
//	text, err = migrate.Profile(path, text)
//	...
//	// Parse text, which has the current format.
//
// Such a function takes the bytes of a file and returns the bytes that ijongo would write today. It
// returns anything that is not an old format unchanged, so the caller reports damaged files and
// newer versions. Where a file has moved or has been split, the function takes the directory, and
// may return plain records.
//
// The conversion is in memory: nothing here writes a file. This package imports none of its callers,
// only internal/base and the runtime. It declares the old records itself, so that a change to a
// current type cannot change the meaning of an old file.
//
// To change a format, raise its version, add the conversion here in a file that is named after the
// format, and add a sample of the old version to testdata/stored.
package migrate
