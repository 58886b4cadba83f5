package runtime

import "unsafe"

// simChannels says who has last used the two ends of each channel. A deadlock through a channel is found by that,
// so what the table remembers must not depend on addresses, which differ between equal runs. The hash of an address
// only finds an entry. Which entries give way in a full table follows from the order in which channels were used.
var simChannels struct {
	entries [1 << 10]simChanUsers // the first is not used, so that the index 0 means none
	buckets [1 << 10]uint16       // the first entry for each hash
	free    uint16                // the first free entry
	serial  uint32                // of the newest entry
}

type simChanUsers struct {
	address          uintptr  // 0 if a newer channel has it
	receiver, sender simActor // the latest
	serial           uint32
	next             uint16 // in the same bucket, or among the free entries
	worth            simWorth
}

// A simWorth says how late an entry gives way.
type simWorth uint8

const (
	simIsStale  simWorth = iota // the channel has not been used since the table was last full
	simIsInUse                  // it has been
	simIsNeeded                 // it explains the wait of a blocked goroutine
)

// A simChanRef names the entry of a channel, also after the channel was freed. The zero value is none.
type simChanRef struct {
	index  uint16
	serial uint32
}

// users returns the entry, or nil if that has given way.
func (r simChanRef) users() *simChanUsers {
	if u := &simChannels.entries[r.index]; r.index != 0 && u.serial == r.serial {
		return u
	}
	return nil
}

func simForgetChannels() {
	t := &simChannels
	clear(t.entries[:])
	clear(t.buckets[:])
	t.free, t.serial = 0, 0
}

// simLinkTo returns the link that leads to the entry for an address. Without such an entry, the link is 0.
func simLinkTo(address uintptr) *uint16 {
	t := &simChannels
	link := &t.buckets[uint64(address)*0x9e3779b97f4a7c15>>32%uint64(len(t.buckets))]
	for *link != 0 && t.entries[*link].address != address {
		link = &t.entries[*link].next
	}
	return link
}

// simUsersOf returns the entry for a channel, or nil.
func simUsersOf(c *hchan) *simChanUsers {
	if i := *simLinkTo(uintptr(unsafe.Pointer(c))); i != 0 {
		return &simChannels.entries[i]
	}
	return nil
}

// simForgetAddress keeps the entry for an address from being found by it. The entry does not become free, because
// it is chance whether a new channel gets the address of an old one.
func simForgetAddress(address uintptr) {
	if link := simLinkTo(address); *link != 0 {
		u := &simChannels.entries[*link]
		*link, u.address = u.next, 0
	}
}

// simEnterChan notes a use of a channel, and returns its entry.
func simEnterChan(c *hchan) simChanRef {
	t, address := &simChannels, uintptr(unsafe.Pointer(c))
	i := *simLinkTo(address)
	if i == 0 {
		if t.free == 0 {
			simFreeChanEntries()
		}
		i = t.free
		t.free = t.entries[i].next
		t.serial++
		t.entries[i] = simChanUsers{address: address, serial: t.serial}
		*simLinkTo(address) = i
	}
	t.entries[i].worth = simIsInUse
	return simChanRef{i, t.entries[i].serial}
}

// simFreeChanEntries frees all stale entries, and then those of the least worth until a quarter is free.
func simFreeChanEntries() {
	t, freed := &simChannels, 0
	const enough = len(simChannels.entries) / 4
	simMarkNeededChans()
	for worth := simIsStale; freed < enough; worth++ {
		for i := 1; i < len(t.entries) && (worth == simIsStale || freed < enough); i++ {
			if u := &t.entries[i]; u.worth == worth {
				simForgetAddress(u.address)
				*u = simChanUsers{next: t.free}
				t.free = uint16(i)
				freed++
			}
		}
	}
	for i := range t.entries {
		t.entries[i].worth = simIsStale
	}
}

// simMarkNeededChans marks the entries that an examination may read: those of the channels at which goroutines
// wait or on which they have asked for a reply, and those whose user waits for a lock.
func simMarkNeededChans() {
	if simChannels.serial == 0 {
		return
	}
	forEachGRace(func(gp *g) {
		if !simLocksCount(gp) || !simIsBlocked(gp) || !simAwaitsPartner(gp) {
			return
		}
		for sg := gp.waiting; sg != nil; sg = sg.waitlink {
			simUsersOf(sg.c.get()).need()
		}
		if t := simKnownTask(gp); t != nil {
			t.sentOn.users().need()
		}
	})
	for i := range simChannels.entries {
		if u := &simChannels.entries[i]; u.receiver.waitsForLock() || u.sender.waitsForLock() {
			u.need()
		}
	}
}

// need marks an entry, which may be nil.
func (u *simChanUsers) need() {
	if u != nil {
		u.worth = simIsNeeded
	}
}
