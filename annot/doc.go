// Package annot parses annotations, which it calls directives, from Go comments and sidecar files.
// It returns each as a [Directive] with the place where it takes effect, or reports an error with
// its position.
//
// This package is a part of the ijongo tool. A harness need not import it.
//
// A directive is the line comment //ijon:VERB …, or the same as a block comment on one line. It is
// the whole comment: there is no comment inside a directive. The package finds comments in the
// syntax tree, so it never mistakes a string, a struct tag or C code for a directive. It reads
// their text from the source bytes, because ast.Comment drops carriage returns. So every offset and
// column counts bytes of the file.
//
// # Guarantees
//
// A comment that has the form of a directive is placed or reported, never
// dropped. A placed directive can be inserted at its offset, on the line
// where the comment stands, and the result is valid Go; [Placed.Insertion]
// gives the text. Nothing is ever placed between a label and its loop, after a
// terminating statement or fallthrough, or before the first case.
//
// # Limitations
//
// The package knows syntax, not types. It rejects the side effects that syntax shows: assignments,
// sends, receives and function literals. Package rewrite checks names, types and calls. A function
// that shadows panic is taken for the builtin, so a directive after its call is wrongly reported as
// unreachable.
//
// Names of groups, points and bins are not looked up. [Groups] only finds the group of a directive
// that names no group.
//
// A comment that was probably meant as a directive gets a warning. If the comment could also be
// prose, such as "// ijon: a tool", it gets the warning only if the rest of it parses as a
// directive.
package annot
