package ijon

// Names of earlier versions.

// EnvCoverDir is the environment variable that names the directory for raw coverage.
//
// Deprecated: Write "IJONGO_COVERDIR".
const EnvCoverDir = envCoverDir

// Goal is the kind of a bin that is to be covered.
//
// Deprecated: Use [Wanted].
const Goal = Wanted

// BinInfo describes a bin.
//
// Deprecated: Use [Bin].
type BinInfo = Bin

// DeclareNumber declares a max, min or dist of signed or floating-point values.
//
// Deprecated: Use [Declare].
func DeclareNumber(verb Verb, kind NumKind, name string) ID { return Declare(verb, name, kind) }

// MaxIntBy asks for runs in which v is large.
//
// Deprecated: Use [MaxInt].
func MaxIntBy(id ID, by uint64, v int64) { MaxInt(id, by, v) }

// MaxUintBy asks for runs in which v is large.
//
// Deprecated: Use [MaxUint].
func MaxUintBy(id ID, by uint64, v uint64) { MaxUint(id, by, v) }

// MaxFloatBy asks for runs in which v is large.
//
// Deprecated: Use [MaxFloat].
func MaxFloatBy(id ID, by uint64, v float64) { MaxFloat(id, by, v) }

// MinIntBy asks for runs in which v is small.
//
// Deprecated: Use [MinInt].
func MinIntBy(id ID, by uint64, v int64) { MinInt(id, by, v) }

// MinUintBy asks for runs in which v is small.
//
// Deprecated: Use [MinUint].
func MinUintBy(id ID, by uint64, v uint64) { MinUint(id, by, v) }

// MinFloatBy asks for runs in which v is small.
//
// Deprecated: Use [MinFloat].
func MinFloatBy(id ID, by uint64, v float64) { MinFloat(id, by, v) }

// SaveAt asks the next run to save its state after so many events.
//
// Deprecated: Use [Run.SaveAt].
func SaveAt(events int, s *Saved) { Run{}.SaveAt(events, s) }

// ResumeFrom makes the next run continue from a saved state.
//
// Deprecated: Use [Run.ResumeFrom].
func ResumeFrom(s *Saved) { Run{}.ResumeFrom(s) }

// SetPairing sets whether runs record pairs of values.
//
// Deprecated: Use [Run.NotePairs].
func SetPairing(on bool) { Run{}.NotePairs(on) }

// NoteOperands sets whether runs record what annotations compare.
//
// Deprecated: Use [Run.NoteOperands].
func NoteOperands(wanted bool) { Run{}.NoteOperands(wanted) }

// Skipped returns how many visits of an annotation panicked.
//
// Deprecated: Use [Run.Skipped].
func Skipped(id ID) uint32 { return Run{}.Skipped(id) }

// CtxAmbiguous reports whether several goroutines of a run have used contexts.
//
// Deprecated: Use [Run.CtxAmbiguous].
func CtxAmbiguous() bool { return Run{}.CtxAmbiguous() }

// Crowded appends the items for which instances were forgotten.
//
// Deprecated: Use [Run.Forgotten].
func Crowded(buf []int) []int { return Run{}.Forgotten(buf) }

// MaxFunctions is the size of [Entries].
//
// Deprecated: Use [MaxSites].
const MaxFunctions = 1 << 14

// Entries are about the entries of functions, which are sites.
//
// Deprecated: Use [SiteCounters].
type Entries struct {
	Counts [MaxFunctions]uint8
	Heard  [MaxFunctions]bool
}

// Enter reports the entry of one of [Functions].
//
// Deprecated: Use [Reach].
func Enter(function int) { Reach(function) }
