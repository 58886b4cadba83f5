//go:build go1.27

package environment

// connect gives each part the other parts that it needs.
func (w *World) connect() {
	w.Verdict = Verdict{
		current: &w.current, options: &w.Options, tally: &w.Tally, timeline: &w.timeline,
		trail: &w.Trail, turn: &w.turn,
	}
	w.Processes = Processes{
		clocks: &w.clocks, current: &w.current, learned: &w.Learned, messages: &w.messages,
		recovery: &w.recovery, scheduler: w.Scheduler, tally: &w.Tally, turn: &w.turn,
		verdict: &w.Verdict,
	}
	w.messages = messages{
		current: &w.current, learned: &w.Learned, network: &w.Network, options: &w.Options,
		recovery: &w.recovery, tally: &w.Tally, verdict: &w.Verdict,
	}
	w.transport = transport{
		checks: &w.checks, clocks: &w.clocks, current: &w.current, ledger: &w.Ledger,
		liars: &w.Liars, messages: &w.messages, network: &w.Network, options: &w.Options,
		passages: &w.passages, processes: &w.Processes, recovery: &w.recovery, scheduler: w.Scheduler,
		tally: &w.Tally, timeline: &w.timeline, trail: &w.Trail, triggers: &w.Triggers,
		verdict: &w.Verdict,
	}
	w.Liars = Liars{
		current: &w.current, learned: &w.Learned, messages: &w.messages, network: &w.Network,
		processes: &w.Processes, scheduler: w.Scheduler, tally: &w.Tally, timeline: &w.timeline,
		trail: &w.Trail, transport: &w.transport, verdict: &w.Verdict,
	}
	w.Triggers = Triggers{
		clocks: &w.clocks, current: &w.current, faults: &w.faults, learned: &w.Learned,
		ledger: &w.Ledger, options: &w.Options, places: &w.Places, processes: &w.Processes,
		scheduler: w.Scheduler, tally: &w.Tally, timeline: &w.timeline, turn: &w.turn,
		verdict: &w.Verdict,
	}
	w.Places = Places{
		turn: &w.turn,
	}
	w.faults = faults{
		clocks: &w.clocks, current: &w.current, liars: &w.Liars, network: &w.Network,
		processes: &w.Processes, scheduler: w.Scheduler, tally: &w.Tally, timeline: &w.timeline,
	}
	w.stepper = stepper{
		checks: &w.checks, clocks: &w.clocks, current: &w.current, faults: &w.faults,
		ledger: &w.Ledger, liars: &w.Liars, network: &w.Network, options: &w.Options,
		passages: &w.passages, processes: &w.Processes, recovery: &w.recovery, tally: &w.Tally,
		timeline: &w.timeline, transport: &w.transport, triggers: &w.Triggers, verdict: &w.Verdict,
	}
	w.recovery = recovery{
		checks: &w.checks, clocks: &w.clocks, current: &w.current, faults: &w.faults,
		learned: &w.Learned, network: &w.Network, options: &w.Options, processes: &w.Processes,
		scheduler: w.Scheduler, stepper: &w.stepper, tally: &w.Tally, timeline: &w.timeline,
		trail: &w.Trail, transport: &w.transport, triggers: &w.Triggers, verdict: &w.Verdict,
		watchdog: &w.watchdog,
	}
	w.watchdog = watchdog{
		clocks: &w.clocks, current: &w.current, options: &w.Options, processes: &w.Processes,
		recovery: &w.recovery, scheduler: w.Scheduler, stepper: &w.stepper, timeline: &w.timeline,
		triggers: &w.Triggers, turn: &w.turn, verdict: &w.Verdict,
	}
	w.passages = passages{
		checks: &w.checks, current: &w.current, network: &w.Network, processes: &w.Processes,
		timeline: &w.timeline, turn: &w.turn, verdict: &w.Verdict,
	}
	w.timeline = timeline{
		clocks: &w.clocks, current: &w.current, messages: &w.messages, options: &w.Options,
		processes: &w.Processes, transport: &w.transport, turn: &w.turn,
	}
	w.Ledger = Ledger{
		checks: &w.checks, clocks: &w.clocks, current: &w.current, messages: &w.messages,
		network: &w.Network, processes: &w.Processes, tally: &w.Tally, triggers: &w.Triggers,
	}
	w.Trail = Trail{
		clocks: &w.clocks, current: &w.current, messages: &w.messages, options: &w.Options,
		processes: &w.Processes, recovery: &w.recovery, scheduler: w.Scheduler, tally: &w.Tally,
		timeline: &w.timeline, verdict: &w.Verdict, watchdog: &w.watchdog,
	}
	w.Tally.evidence = &w.checks.Evidence
}
