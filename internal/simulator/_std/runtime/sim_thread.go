package runtime

// What a program sees must not depend on when threads come, when a goroutine is
// preempted and how long a system call takes. The order of maps with pointers as
// keys follows from where objects are, so even one that the runtime allocates for
// itself matters. So does a descriptor that it opens, however briefly: the program
// is given the lowest that is free.

// simWatch is what sysmon has seen.
var simWatch struct {
	turn  uint64
	seen  int   // how often it was the same one
	began int64 // the CPU time of the process when it was noticed
	spins bool  // and now it is too much
}

// simMachineLook is the sleep of sysmon in a cluster, in µs. Elsewhere it soon is 10 ms.
const simMachineLook = 100_000

// simMonitorDelay is how long sysmon sleeps. On a machine it only has to notice a goroutine that spins.
func simMonitorDelay(us uint32) uint32 {
	if simCluster.name != "" {
		return simMachineLook
	}
	return us
}

// simPatient reports whether sysmon is to leave the processor to who has it. Nobody
// else could run, but for the runtime itself, and that has time between two turns.
func simPatient() bool {
	if !sim.asked {
		return false
	}
	w := &simWatch
	if w.turn != simTurn.n || w.seen == 0 {
		w.turn, w.seen, w.spins = simTurn.n, 0, false
	}
	const most = 3e9
	often := int(500_000 / simMonitorDelay(10_000)) // looks in half a second
	if w.seen++; w.seen == often {
		w.began = simCPUOf(simSelf)
	} else if w.seen%often == 0 {
		w.spins = simCPUOf(simSelf)-w.began > most
	}
	return !w.spins
}

// simPreempted is called when the ordinary scheduler has preempted the holder of the
// turn. It goes on, and nobody notices. But one that spins until another
// goroutine does something would spin for ever. It is delayed, so that the others run and
// their timers fire on time, as if it had a processor of its own.
func simPreempted(gp *g) {
	t := &simTurn
	if !simWatch.spins {
		t.again = true
		return
	}
	simWatch.seen = 0
	simLeak("computes for three seconds without blocking, which delays that goroutine by a second")
	t.holder, t.away = 0, 1e9
	t.yielded.set(gp)
}

// simSettle allocates what the runtime would need sooner or later, depending on
// how busy the machine is. It is called before any other goroutine runs.
func simSettle() {
	if !sim.asked {
		return
	}
	systemstack(func() {
		const threads = 12
		for mcount() < threads {
			simAddThread()
		}
		busy := int32(2) // this one, and that of sysmon
		if cgoHasExtraM {
			busy++ // counted, but a thread only when C calls Go
		}
		for n := 0; simIdleThreads() < threads-busy && n < 10_000; n++ {
			usleep(20)
		}
	})
	// The runtime itself sleeps now and then, by the real clock. Its first timer would open the poller.
	netpollGenericInit()
	heap := make([]timerWhen, 0, 16)
	ts := &getg().m.p.ptr().timers
	ts.lock()
	if cap(ts.heap) < cap(heap) {
		ts.heap = append(heap, ts.heap...)
	}
	ts.unlock()
}

// simAddThread adds an idle thread. Few are ever needed, so it is a ghost, as after a fork: see
// simThreads. With cgo it is real, as pthread_create allocates in the heap of C.
func simAddThread() {
	if iscgo {
		newm(simThread, nil, -1)
		return
	}
	mp := allocm(nil, nil, -1)
	mp.sigmask, mp.simGhost, simThreads.ghosts = initSigmask, true, true
	lock(&sched.lock)
	mput(mp)
	unlock(&sched.lock)
}

func simIdleThreads() int32 {
	lock(&sched.lock)
	n := sched.nmidle
	unlock(&sched.lock)
	return n
}

// simThread is a thread that has nothing to do yet.
func simThread() {
	lock(&sched.lock)
	mput(getg().m)
	unlock(&sched.lock)
	mPark()
}
