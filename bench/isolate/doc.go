// Package isolate runs this program again in PID, network and mount namespaces of its own. There other
// people's code can neither signal a stranger nor reach a real socket, and no process escapes the
// accounting of CPU time. It needs Linux, and root or user namespaces.
package isolate
