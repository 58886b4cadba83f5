package wire

// EnvWholeTimeline names the environment variable that, if not empty, keeps a cluster from
// shortening a long timeline.
const EnvWholeTimeline = "IJONGO_WHOLE_TIMELINE"
