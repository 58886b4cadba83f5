//go:build go1.27

package wire

import "strings"

// EnvWholeTimeline names the environment variable that, if not empty, keeps a cluster from
// shortening a long timeline.
const EnvWholeTimeline = "IJONGO_WHOLE_TIMELINE"

// Continued begins each further line of a row in the timeline of bytes or nodes.
const Continued = "      | "

// Lines splits such a row into lines. Each line after the first is marked, so that it is not read as a new row.
func Lines(row string) []string {
	marked := strings.ReplaceAll(strings.TrimSuffix(row, "\n"), "\n", "\n"+Continued)
	return strings.Split(marked, "\n")
}
