//go:build go1.27

package scenario

// IsWait reports whether the step only lets time pass.
func (s Step) IsWait() bool { return s.Verb == Wait && s.When == nil }

// IsWindow reports whether the step has a trigger with a window.
func (s Step) IsWindow() bool { return s.When.Window() }

// IsRequest reports whether the step calls an operation.
func (s Step) IsRequest() bool { return s.Verb == Do }

// IsCrash reports whether the step is a kill or a power cut.
func (s Step) IsCrash() bool { return s.Verb == Kill || s.Verb == PowerCut }

// Server returns the one server that the target names, or "".
func (t Target) Server() string {
	if len(t.Names) != 1 || t.Names[0] == Clients {
		return ""
	}
	return t.Names[0]
}

// Targets returns the targets of the step's action and of its trigger.
func (s *Step) Targets() []*Target {
	if s.When == nil {
		return []*Target{&s.Target, &s.Other}
	}
	return []*Target{&s.Target, &s.Other, &s.When.On}
}
