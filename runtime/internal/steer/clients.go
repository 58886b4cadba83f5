package steer

import "github.com/ijongo/ijongo/runtime/scenario"

// A state on the clients' machine is another one than the same on a server, and its trigger says
// "on harness". There "it" is that machine, which never fails. So the search aims at a server,
// and writes its name.

// clientsKey tells the key of a value on the clients' machine from that on a server.
func clientsKey(value uint64, clients bool) uint64 {
	if clients {
		return ^value
	}
	return value
}

// onClients makes a trigger one for the clients' machine, if so says.
func onClients(t *scenario.Trigger, so bool) *scenario.Trigger {
	if so {
		t.On = scenario.Machines(scenario.Clients)
	}
	return t
}

// isOnClients reports whether onClients has changed a trigger.
func isOnClients(t *scenario.Trigger) bool {
	return len(t.On.Names) == 1 && t.On.Names[0] == scenario.Clients
}

// aimAtServer gives a stop whose latest trigger was on the clients' machine a server in its place.
// That stays the same until the next trigger.
func (r *run) aimAtServer(stop *Stop) {
	switch {
	case !stop.Clients:
	case r.at.Clients && !stop.Triggered:
		stop.It = r.at.It
	default:
		stop.It = r.RNG.Intn(len(r.Machines))
	}
}

// byName returns a target without "it" and "peers", for the server with an index.
func byName(t scenario.Target, machines []string, it int) scenario.Target {
	switch t.Kind {
	case scenario.It:
		return scenario.Machines(machines[it])
	case scenario.Peers:
		return scenario.Machines(append(machines[:it:it], machines[it+1:]...)...)
	}
	return t
}
