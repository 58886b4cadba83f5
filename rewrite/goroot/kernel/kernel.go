//go:build linux

package kernel

import "github.com/ijongo/ijongo/simulator/kernel"

// The types of package simulator/kernel.
type (
	Addr      = kernel.Addr
	Args      = kernel.Args
	Fault     = kernel.Fault
	FaultKind = kernel.FaultKind
	Kernel    = kernel.Kernel
	Mode      = kernel.Mode
	Network   = kernel.Network
)

// The constants of package simulator/kernel.
const (
	PID        = kernel.PID
	Read       = kernel.Read
	Write      = kernel.Write
	Cut        = kernel.Cut
	Slow       = kernel.Slow
	Kill       = kernel.Kill
	PowerCut   = kernel.PowerCut
	Pause      = kernel.Pause
	ClockSkew  = kernel.ClockSkew
	DiskError  = kernel.DiskError
	DiskFull   = kernel.DiskFull
	DiskSlow   = kernel.DiskSlow
	Reseed     = kernel.Reseed
	RareKill   = kernel.RareKill
	RarePower  = kernel.RarePower
	Lossy      = kernel.Lossy
	Disconnect = kernel.Disconnect
	Late       = kernel.Late
)

// The errors of package simulator/kernel.
var (
	ErrDeadline  = kernel.ErrDeadline
	ErrUnblocked = kernel.ErrUnblocked
)

// Locate is what [kernel.Locate] calls, unless that is set itself.
var Locate = kernel.Locate

func init() { kernel.Locate = func(p uintptr) uintptr { return Locate(p) } }

// Simulated calls [kernel.Simulated].
func Simulated(fd int) bool { return kernel.Simulated(fd) }

// Inet calls [kernel.Inet].
func Inet(s string) Addr { return kernel.Inet(s) }

// Unix calls [kernel.Unix].
func Unix(path string) Addr { return kernel.Unix(path) }

// NewNetwork calls [kernel.NewNetwork].
func NewNetwork(seed uint64) *Network { return kernel.NewNetwork(seed) }
