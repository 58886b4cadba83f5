package gocode

// These functions make code run in the background. They are named as by [go/types.Func.FullName], and
// separated by white space.
const (
	GoroutineFuncs = `(*sync.WaitGroup).Go (*golang.org/x/sync/errgroup.Group).Go (*golang.org/x/sync/errgroup.Group).TryGo
		context.AfterFunc`
	TimerFuncs = `time.After time.AfterFunc time.NewTimer time.NewTicker time.Tick (*time.Timer).Reset (*time.Ticker).Reset
		context.WithTimeout context.WithTimeoutCause context.WithDeadline context.WithDeadlineCause`
)
