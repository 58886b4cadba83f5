//go:build go1.27

package player

// connect gives each part the other parts that it needs.
func (h *Harness) connect() {
	h.plan.names = h.names
	c := &h.runContext
	h.health = health{
		runContext: c, machines: &h.machines, plan: &h.plan,
	}
	h.readiness = readiness{
		runContext: c, following: &h.following, machines: &h.machines, plan: &h.plan, recovery: &h.recovery,
		requests: &h.requests,
	}
	h.machines = machines{
		runContext: c, health: &h.health, meter: &h.meter, outages: &h.outages,
		permits: &h.permits, plan: &h.plan, readiness: &h.readiness, recovery: &h.recovery,
		stepper: &h.stepper, triggers: &h.triggers,
	}
	h.following = following{
		runContext: c, machines: &h.machines, outages: &h.outages, permits: &h.permits,
		plan: &h.plan, readiness: &h.readiness, recovery: &h.recovery, requests: &h.requests,
		triggers: &h.triggers,
	}
	h.triggers = triggers{
		runContext: c, following: &h.following,
	}
	h.outages = outages{
		runContext: c, meter: &h.meter, permits: &h.permits,
	}
	h.permits = permits{
		runContext: c,
	}
	h.requests = requests{
		runContext: c, meter: &h.meter, readiness: &h.readiness, recovery: &h.recovery,
	}
	h.clients = clients{
		runContext: c, health: &h.health, meter: &h.meter, outages: &h.outages,
		permits: &h.permits, readiness: &h.readiness, recovery: &h.recovery, requests: &h.requests,
		views: &h.views,
	}
	h.recovery = recovery{
		runContext: c, clients: &h.clients, hangs: &h.hangs, health: &h.health,
		machines: &h.machines, meter: &h.meter, operator: &h.Operator, outages: &h.outages,
		readiness: &h.readiness, requests: &h.requests, views: &h.views,
	}
	h.hangs = hangs{
		runContext: c, clients: &h.clients, health: &h.health, machines: &h.machines,
		outages: &h.outages, plan: &h.plan, recovery: &h.recovery, stepper: &h.stepper,
		views: &h.views,
	}
	h.views = views{
		runContext: c, clients: &h.clients, hangs: &h.hangs, health: &h.health,
		meter: &h.meter, operator: &h.Operator, outages: &h.outages, recovery: &h.recovery,
		requests: &h.requests,
	}
	h.obligations = obligations{
		runContext: c, health: &h.health, machines: &h.machines, outages: &h.outages,
		plan: &h.plan, recovery: &h.recovery, triggers: &h.triggers,
	}
	h.suspicions = suspicions{
		runContext: c, health: &h.health, machines: &h.machines, plan: &h.plan,
		triggers: &h.triggers,
	}
	h.meter = meter{
		runContext: c, outages: &h.outages, plan: &h.plan, readiness: &h.readiness,
	}
	h.stepper = stepper{
		runContext: c, following: &h.following, machines: &h.machines, meter: &h.meter,
		obligations: &h.obligations, outages: &h.outages, plan: &h.plan, readiness: &h.readiness,
		recovery: &h.recovery, requests: &h.requests, suspicions: &h.suspicions, triggers: &h.triggers,
		views: &h.views,
	}
	h.Operator = Operator{
		runContext: c, hangs: &h.hangs, health: &h.health, machines: &h.machines,
		outages: &h.outages, plan: &h.plan, stepper: &h.stepper,
	}
}
