package steer

// callersTopics are the calls of abi.DiskCalls, whose callers are states. A write or a new file
// mostly has an fsync after it, at which a crash does much the same.
var callersTopics = [...]Topic{
	{Callers: "fsync", Name: "syscall fsync by caller", Weight: 1},
	{Callers: "rename", Name: "syscall rename by caller", Weight: 0.5}, // these three are also rare calls
	{Callers: "truncate", Name: "syscall truncate by caller", Weight: 0.5},
	{Callers: "unlink", Name: "syscall unlink by caller", Weight: 0.5},
	{Callers: "create", Name: "syscall create by caller", Weight: 0.25},
	{Callers: "write", Name: "syscall write by caller", Weight: 0.25},
}

// maxCallers bounds the states of one call.
const maxCallers = 64

// CallersTopics returns the topics whose values are the callers of a system call.
func CallersTopics() (all []Topic) {
	for _, t := range &callersTopics {
		t.Valued, t.Most = true, maxCallers
		all = append(all, t)
	}
	return all
}

// CallersName returns the name of that topic for a call, or "". It does not allocate.
func CallersName(call string) string {
	for i := range callersTopics {
		if t := &callersTopics[i]; t.Callers == call {
			return t.Name
		}
	}
	return ""
}

// CallOf is the inverse of [CallersName].
func CallOf(name string) string {
	for i := range callersTopics {
		if t := &callersTopics[i]; t.Name == name {
			return t.Callers
		}
	}
	return ""
}
