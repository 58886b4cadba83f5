package runtime

// Servers export the statistics of the runtime, so those that follow the real clock, or the
// number of real threads, have fixed values.
const (
	simGCPause  = 100_000 // nanoseconds
	simOverhead = 2 << 20 // bytes, of profiling buckets and of miscellaneous allocations
)

func simFixStats(s *MemStats) {
	if sim.on {
		s.Sys += 2*simOverhead - s.BuckHashSys - s.OtherSys
		s.BuckHashSys, s.OtherSys, s.GCCPUFraction = simOverhead, simOverhead, 0
	}
}
