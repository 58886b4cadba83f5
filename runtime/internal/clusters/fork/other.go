//go:build go1.27 && !linux

package fork

import (
	"os"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// Clusters are simulated on Linux only, so none of these types has a value elsewhere.
type (
	Snapshot struct{}
	Branch   struct{}
)

var errSystem = Refuse("they need Linux")

func Inspect(string, string, *abi.Head) (*Snapshot, error) { return nil, errSystem }
func ReapAll(*abi.Head)                                    {}
func Room(string) (int64, error)                           { return 0, errSystem }

func (*Snapshot) Freeze(string, func()) error      { return errSystem }
func (*Snapshot) Restore() error                   { return errSystem }
func (*Snapshot) Fork(*abi.Head) (*Branch, error)  { return nil, errSystem }
func (*Snapshot) Close() error                     { return errSystem }
func (*Snapshot) CPU() time.Duration               { return 0 }
func (*Snapshot) Memory() (own, proportional Size) { return Size{}, Size{} }
func (*Snapshot) Processes() int                   { return 0 }
func (*Branch) Wait() (*os.ProcessState, error)    { return nil, errSystem }
func (*Branch) Release()                           {}
