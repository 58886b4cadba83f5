//go:build go1.27

package strike

// These numbers were tuned on the sets figure8, tuning and shallow of bench/deep, and on the goals of examples/etcd-raft.

// The length of a run is the number of tasks that its nodes do before the recovery. A task is one call of a node.
const (
	leastTasks = 150.0
	mostTasks  = 1200.0
	longShare  = 0.01 // the share of runs that have from mostTasks to longTasks
	longTasks  = 16000.0
)

// These numbers shape the random steps of a run; see mixture.go.
const (
	hastyShare    = 0.3  // the share of runs that have only short waits
	crashingShare = 0.15 // the share of runs in whose actions crashes replace half of the partitions
	noisyShare    = 0.5  // the chance that a run without strikes is noisy, which means that it has many random faults
	calmFaults    = 0.12 // multiplies the weights of random faults in runs that are not noisy

	favoringShare = 0.6 // the share of runs that have favorite actions
	favoriteShare = 0.7 // the chance that an action of such a run takes a favorite's fault, and likewise its operation

	// The weight of actions at random moments lies in this range. For comparison, waits have a weight of up to 48.
	leastActions = 2.0
	mostActions  = 24.0

	// The duration of a random fault lies in this range, in timeouts of the protocol. A filter lasts twice as long, and
	// the fault of an action lasts at least one timeout.
	leastSpan = 0.3
	mostSpan  = 8.0

	// healShare is the chance that an action ends all earlier faults before its partition, so that a majority can go on.
	healShare = 0.9
)

// These numbers divide the tasks among the kinds of run; see budget.go. Random runs get at least 40%, unless a max rises.
// They come from the failures in a CPU second of each kind, on the sets tuning and spare of the figure real.
const (
	steeredShare = 0.6 // the tasks of striking runs for each task of random runs, at the same yield; likewise for ways

	// The factor by which the yield changes that share lies in this range.
	leastYield = 0.4
	mostYield  = 1.25

	memory = 0.998 // what is left of an account after one more run
)

// These numbers say how often the search strikes, that is, acts at the visit of a state; see strike.go.
const (
	strikingShare = 0.75 // the share of runs that strike, of those that continue a way or are outside the budget
	goalLength    = 1.7  // multiplies the length of striking runs in a search for the states of a goal

	// The number of strikes per task lies in this range, if there are enough visits.
	leastStrikes = 0.035
	mostStrikes  = 0.2

	mostChance       = 0.55 // bounds the chance of a strike at one visit, so that runs also get past a rare state
	checkWeight      = 0.1  // the weight of an "always" or "agree", which the user has not placed to attract faults
	mostStatesPerRun = 8.0  // a topic gets at most the strikes of this many states, even if a typical run visits more
	goalStrikes      = 0.3  // multiplies the number of strikes in a search with a goal, which has fewer states
	leadingShare     = 0.3  // with a goal, the chance that a strike repeats an operation that has led to the topic
)

// These numbers say how the search uses ways, which are the saved steps that lead to a rare state; see ways.go.
const (
	rareShare  = 0.1  // a state is rare if at most this share of runs visits it
	aimedShare = 0.75 // the share of runs that use a way, with a goal of states or if a max has recently improved
	againShare = 0.4  // the chance that such a run takes the way's settings and mixture, but does not replay it
	sameShare  = 0.7  // the chance that a run that replays a way keeps its mixture, and repeats its last strike
	endShare   = 0.7  // the chance that a run that replays a way strikes at its end

	mostReplayed = 300 // tasks of a way, unless it leads to a state of the goal or to the best value of a max

	// The number of tasks after the end of a way lies in this range.
	leastTail = 30.0
	mostTail  = 400.0

	holeWeight   = 4.0 // how much each unreached neighbor of a cross's bin adds to the weight of the way to that bin
	replaceShare = 0.2 // the chance that a new way to a state replaces the known way although it is not shorter
)

// These numbers shape the pace of a run, and its strikes at places; see places.go.
const (
	goroutinesSlowShare = 0.4  // the share of runs with slow syncs and restarts, for nodes with goroutines
	passiveSlowShare    = 0.05 // and for other nodes
	delayingShare       = 0.5  // the share of runs that strike at locks and channels, and likewise at callbacks
	accessShare         = 0.3  // the share of such runs, and of those that preempt, that do so at accesses too
	stateDelayShare     = 0.25 // the chance that a strike at an annotation in such a run holds the goroutine

	// The number of strikes at locks and channels in such a run lies in this range.
	leastPlaceStrikes = 1.0
	mostPlaceStrikes  = 24.0

	mostDelay  = 4.0 // of a goroutine, in timeouts
	leastStall = 0.1 // of a callback
)

// These numbers say how the search uses the timers of nodes, and long faults; see times.go.
const (
	timerShare      = 0.1  // the chance that a wait or a fault takes its duration from a timer
	outageShare     = 0.08 // the tasks of runs with an outage, relative to those of the other runs
	silenceShare    = 0.15 // the same for the outages that a check of silent peers needs
	calmEndShare    = 0.3  // the share of runs that end with healthy nodes, if a check needs those
	mostOutageCalls = 200
)

// These numbers shape calls and mild runs; see calls.go and mild.go.
const (
	unaimedShare    = 0.1 // the share of calls that go to their drawn node, however likely it is to reject them
	mostOwed        = 8   // calls that wait until some node is likely to accept them
	owedShare       = 0.5 // the chance that a step looks for such a node
	likelyAccepted  = 0.6
	mildShare       = 0.25 // the share of runs that are mild, if the harness asks for them
	lastWritesShare = 0.7  // the chance that such a run leaves data unread when it ends a session
	resetShare      = 0.1  // the share of runs with resets, which end a session that does not connect again
)

// These numbers shape the runs with faulty nodes; see lies.go and twins.go.
const (
	// The chance that a random step is a lie lies in this range.
	leastLies = 0.02
	mostLies  = 0.4

	mostTactics     = 6    // in a run
	combinedShare   = 0.25 // the share of tactics with two lies
	consistentShare = 0.2  // the share that tell one lie in all kinds of message
	renewingShare   = 0.5  // the chance that an old message or struct gets a current number
	mostInForce     = 2    // lies about one field
	mostEarlier     = 24.0 // how far back a lie reaches for a value or a message
	endlessShare    = 0.3  // the share of lasting lies that go on in the recovery
	liarStrikeShare = 0.6  // the chance that a strike at a faulty node is a lie
	calmLength      = 0.5  // multiplies the length of a run with few faults, in which the protocol advances faster
	calmLiesShare   = 0.4  // the share of runs that have few faults beside their lies

	calmTwinsShare = 0.8 // the same for runs with twins, whose partitions other faults would end
	onlyTwinsShare = 0.5 // the share of those runs without lies
	swappingShare  = 0.3 // the share of runs in which twins take turns with the same honest nodes
	leastSplits    = 0.15
	randomSplits   = 0.2 // multiplies the chance of a split for a random step, while no round has begun
	unsplitShare   = 0.1 // the share of new sides that are no partition
)

// These numbers weigh lies; see liebook.go.
const (
	enoughSamples = 200 // the search learns fields from so many messages of a kind, and then only in one run of learnEvery
	learnEvery    = 8

	wholeMessageWeight = 3.0   // of a lie such as a replay, beside one about a field
	leastWeight        = 0.001 // bounds how far failures lower a weight
)

// These numbers shape the search for suspicions; see climb.go, ascent.go and leads.go. They were tuned on planted
// bugs of etcd/raft.
const (
	// The shares of the tasks that go to climbs. The other runs ignore the stages.
	goalClimbingShare  = 0.85
	usualClimbingShare = 0.5
	leastGoalShare     = 0.5 // however often the goal has held, and if the other runs seek it too

	oftenReached  = 1000 // runs, after which a suspicion gets half as many turns
	enoughReached = 100  // runs, after which the runs of other climbs are abandoned although they have reached it
	restartRuns   = 500  // the shortest period between two restarts

	mostStageWays = 64 // in a pool
	fewStageWays  = 8  // the number up to which a pool takes ways that a run has not sought
	sharedWays    = 4  // of each level
	// The weight of a pool of ranked or near ways, beside 1 for the first ways: in its first tries, and later.
	freshTries  = 30
	freshWeight = 2.0
	staleWeight = 0.3

	stageOverhead = 100 // about how many tasks a run costs without its steps

	// The number of tasks lies in these ranges, in a new run and after each progress.
	leastOpening   = 40.0
	mostOpening    = 500.0
	leastStageTail = 15.0
	mostStageTail  = 300.0

	editShare         = 0.3  // of the runs that use a way
	stragglerShare    = 0.15 // of those that are not edited otherwise
	releaseChance     = 0.5  // that stragglers arrive after some progress
	delayChance       = 0.4  // that a goroutine is delayed after some progress, if a forbidden place could end the attempt
	variationShare    = 0.25 // likewise
	repetitionShare   = 0.4  // the chance that a run repeats what has led on from its level
	dueChance         = 0.8  // that it otherwise strikes where it has made progress
	stageStrikeChance = 0.1  // that it strikes at another visit of a stage
	partsShare        = 0.7  // of those strikes; the others are actions
	randomPartsChance = 0.1  // that a random step is such a strike
	recoveryShare     = 0.1  // the share of runs that get their recovery without passing the last stage
	learnedShare      = 0.5  // the share of new runs with settings that have led on
	leastLift         = 0.1  // of a part, so that none is given up
)
