package wire

// EnvWholeTimeline names the environment variable that, if not empty, keeps a cluster from
// shortening a long timeline.
const EnvWholeTimeline = "IJONGO_WHOLE_TIMELINE"

// Continued begins each further line of a row in the timeline of a library harness.
const Continued = "      | "
