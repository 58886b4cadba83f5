// Package coverpage writes a profile as a single HTML file. It needs no server and no
// network, and shows everything without JavaScript.
//
// # What is on the page
//
// The holes come first, each with an input from which to start and the command that
// runs it. Then come the failures and the growth of the campaign, the packages with
// their groups, items and bins, and the source with counts beside it. A cross is a
// heat map, transitions are a matrix and a diagram. The automatic crosses follow the
// holes. They can be very large, so the page has only the first holes of each.
//
// # How it is made
//
// Go computes the text, the layout of the diagrams and the lines of the charts, and
// html/template writes them. The script adds search, keys, other axes of a cross,
// and values under the mouse. It reads its data from the document.
//
// Names in a profile come from the code under test, which may be hostile.
// html/template escapes them, and the Content-Security-Policy of the page forbids
// all requests and all scripts but its own, by their hash.
//
// # What keeps it fast
//
// A bin is a single table row. The browser does not lay out what is folded or out
// of sight (content-visibility). The script builds heat maps of more than two axes
// when they come into sight. The source of a file is two blocks of text, and not a
// row for each line.
package coverpage
