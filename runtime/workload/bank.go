//go:build go1.27

package workload

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// A Bank transfers money between accounts, and reads all balances at once. It tests that
// transactions are atomic and isolated. The total must never change. Each balance must reflect all
// transfers that were acknowledged before the read began, and may reflect transfers that are
// indeterminate or concurrent.
type Bank struct {
	// Transfer moves a positive amount between two accounts, which are numbered from 0. If
	// funds are insufficient it returns [ErrRejected].
	Transfer func(machine string, from, to, amount int) error

	// Read returns the balance of each account, from one snapshot.
	Read func(machine string) ([]int, error)

	// Open, if not nil, creates the accounts unless they exist. It is called until it
	// succeeds, before any other operation.
	Open func(machine string, accounts, balance int) error

	// Accounts is the number of accounts. The default is 5.
	Accounts int

	// Balance is what each account starts with. If it is positive, no balance may become
	// negative.
	Balance int

	// Eventual allows all but the final reads to return a stale snapshot, even a snapshot from before
	// Open has finished.
	Eventual bool

	Options Options
}

// Attach adds the clients and checks to a cluster. It panics if a function is missing.
func (s Bank) Attach(c Cluster) {
	d := newDriver(c, "Bank", s.Options)
	s.Accounts = cmp.Or(s.Accounts, 5)
	d.require(s.Transfer != nil && s.Read != nil, "a function is missing (set Transfer and Read)")
	d.require(s.Accounts >= 2 && s.Balance >= 0, "no transfer is possible (write at least 2 Accounts, and a Balance of at least 0)")
	b := &bank{Bank: s, driver: d, opened: s.Open == nil}
	write, read := b.whenOpen(b.anyTransfer), b.whenOpen(b.audit)
	d.writers(write).offer(b.transferring())
	d.readers(read).offer(d.stepOf("read", read))
	d.alsoBeforeWrites(checkBalance, func() error {
		if !b.opened {
			return nil
		}
		return d.everywhere(b.settle)
	})
	d.finallyWrites(write)
	d.finally(checkBalance, func() error { return d.everywhere(b.settle) })
	d.declare(checkTotal)
	d.declareIf(s.Balance > 0, checkOverdraft)
	d.conclude()
}

type bank struct {
	Bank
	*driver
	opened    bool
	transfers []transfer
	good      *op // the latest read without a fault
}

type transfer struct {
	*op
	from, to, amount int
}

// whenOpen returns an action that first opens the accounts, if need be.
func (b *bank) whenOpen(do action) action {
	return func(at route) *op {
		if !b.opened {
			o := b.begin(at, "open")
			o.incidental = true
			if !b.attempt(o, func() error { return b.Open(at.machine, b.Accounts, b.Balance) }) {
				return o
			}
			b.opened = true
		}
		return do(at)
	}
}

const maxAmount = 5

// transferring is the step "transfer". If it names one account twice, the next one is credited.
func (b *bank) transferring() step {
	last := b.Accounts - 1
	args := []cluster.Arg{cluster.Between("from", 0, last), cluster.Between("to", 0, last), cluster.Between("amount", 1, maxAmount)}
	return step{name: "transfer", args: args, choose: func(request cluster.Call, _ *client) action {
		t := transfer{from: request.Int("from"), to: request.Int("to"), amount: request.Int("amount")}
		if t.to == t.from {
			t.to = (t.to + 1) % b.Accounts
		}
		return b.whenOpen(func(at route) *op { return b.transfer(at, t) })
	}}
}

func (b *bank) anyTransfer(at route) *op {
	t := transfer{from: intn(b.Accounts), amount: 1 + intn(maxAmount)}
	t.to = (t.from + 1 + intn(b.Accounts-1)) % b.Accounts
	return b.transfer(at, t)
}

func (b *bank) transfer(at route, t transfer) *op {
	t.op = b.begin(at, fmt.Sprintf("transfer %d from %d to %d", t.amount, t.from, t.to))
	b.transfers = append(b.transfers, t)
	b.attempt(t.op, func() error { return b.Transfer(at.machine, t.from, t.to, t.amount) })
	b.writables.note(t.op, strconv.Itoa(t.from), func(at route) *op { return b.coveredTransfer(at, t.from, t.to) })
	b.writables.note(t.op, strconv.Itoa(t.to), func(at route) *op { return b.coveredTransfer(at, t.to, t.from) })
	return t.op
}

// coveredTransfer changes an account by a transfer that does not lack the funds, if possible with a certain partner.
func (b *bank) coveredTransfer(at route, account, partner int) *op {
	t := transfer{from: account, to: partner, amount: 1}
	var balances []int
	for _, machine := range b.machines() { // the machine that writes may reject reads
		if balances == nil {
			_, balances = b.read(route{at.client, machine})
		}
	}
	if balances != nil && b.Balance > 0 && balances[account] <= 0 {
		t.from = partner
		t.to = account
		if balances[partner] <= 0 {
			t.from = slices.Index(balances, slices.Max(balances))
		}
	}
	return b.transfer(at, t)
}

// audit is the read of a client.
func (b *bank) audit(at route) *op {
	o, balances := b.read(at)
	if balances != nil && !b.Eventual && b.afford(len(b.transfers)) {
		b.violated(checkBalance, b.unexplained(o, balances))
	}
	if balances != nil {
		b.good = o
	}
	return o
}

// settle is a final read.
func (b *bank) settle(at route) (*op, error) {
	o, balances := b.read(at)
	if balances == nil && b.Eventual {
		return o, b.blame(o, anyAccount, fmt.Sprintf("#%d lacks accounts that were opened", o.number))
	} else if balances == nil {
		return o, nil
	}
	err := b.unexplained(o, balances)
	if !b.Eventual {
		b.violated(checkBalance, err)
	}
	return o, err
}

// read returns the balances if it succeeds and they are consistent in themselves.
func (b *bank) read(at route) (*op, []int) {
	var balances []int
	o := b.begin(at, "read")
	if !b.perform(o, func() (_ string, err error) {
		balances, err = b.Read(at.machine)
		return fmt.Sprint(balances), err
	}) {
		return o, nil
	}
	if b.Eventual && b.Open != nil && b.unopened(balances) {
		return o, nil
	}
	total := 0
	for account, balance := range balances {
		if total += balance; balance < 0 && b.Balance > 0 {
			b.violated(checkOverdraft, b.blame(o, account, fmt.Sprintf("account %d has %d", account, balance)))
		}
	}
	if want := b.Accounts * b.Balance; total != want || len(balances) != b.Accounts {
		summary := fmt.Sprintf("%d in %s, not %d in %d", total, count(len(balances), "account"), want, b.Accounts)
		b.violated(checkTotal, b.blame(o, anyAccount, summary))
		return o, nil
	}
	return o, balances
}

// unopened reports whether a snapshot may be from before the end of Open: it lacks accounts, or their
// money, and shows no transfer.
func (b *bank) unopened(balances []int) bool {
	opened := 0
	for _, balance := range balances {
		if balance == b.Balance {
			opened++
		} else if balance != 0 {
			return false
		}
	}
	return opened < b.Accounts && len(balances) <= b.Accounts
}

// unexplained reports a balance outside the bounds that the transfers give it.
func (b *bank) unexplained(read *op, balances []int) error {
	least, most := make([]int, b.Accounts), make([]int, b.Accounts)
	for _, t := range b.transfers {
		if t.rejected() {
			continue
		}
		least[t.from] -= t.amount
		most[t.to] += t.amount
		if t.precedes(read) {
			most[t.from] -= t.amount
			least[t.to] += t.amount
		}
	}
	for account, balance := range balances {
		if low, high := b.Balance+least[account], b.Balance+most[account]; balance < low || balance > high {
			return b.blame(read, account, fmt.Sprintf("account %d has %d, not between %d and %d", account, balance, low, high))
		}
	}
	return nil
}

const anyAccount = -1

// blame lists a read, the last good one, and the transfers of an account since that one.
func (b *bank) blame(read *op, account int, summary string) error {
	ops := []*op{b.good, read}
	for _, t := range b.transfers {
		recent := b.good == nil || t.ended == 0 || t.ended >= b.good.began
		if recent && (account == anyAccount || t.from == account || t.to == account) {
			ops = append(ops, t.op)
		}
	}
	return conflictOf(summary, ops...)
}
