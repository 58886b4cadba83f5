// Package emit is the last stage of the rewriter. It takes what the passes have planned, and makes the manifest and the
// files of the copy: the edited ones, the glue that they call, and the description of the program that the runtime reads.
package emit
