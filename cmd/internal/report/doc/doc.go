// Package doc is the document that reports build, and its writers for text and for Markdown.
//
// A report is a function that adds headings, lines, fields, code and tables to a [Document]. It never escapes or
// shortens what it adds. The format of a [Phrase] is ijongo's own wording, and every argument counts as the user's
// text, which the writer keeps from being taken for markup or for another line.
//
// [Text] writes all of a report. [Screen], [Markdown] and [Issue] have a limit, and call the report again with
// less room until it fits, so a report must have no other effect.
package doc
