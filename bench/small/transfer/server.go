package transfer

import (
	"errors"
	"strconv"
	"sync"
	"time"

	"github.com/ijongo/ijongo/cmd/bench/small/kit"
)

type account struct {
	Balance int
	Frozen  bool
}

// A transfer has left one account, and not yet reached the other.
type transfer struct {
	To     string
	Amount int
}

type state struct {
	Accounts map[string]*account
	Open     map[int]transfer // by the index of the debit
	Total    int              // deposits less withdrawals
}

type server struct {
	node *kit.Node
	mu   sync.Mutex
	state
}

// Main runs one machine.
func Main(node *kit.Node) {
	node.Run(&server{node: node, state: state{Accounts: map[string]*account{}, Open: map[int]transfer{}}})
}

func (s *server) Has(name string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.Accounts[name] != nil
}

func (s *server) Serve(r kit.Request) (string, error) {
	if r.Method != "transfer" {
		return s.node.Propose(r)
	}
	id, err := s.node.Propose(kit.Request{Method: "debit", Args: r.Args})
	if err != nil {
		return "", err
	}
	return "", s.complete(id, transfer{r.Args["to"], r.Int("amount")})
}

// complete credits a transfer, and tries again while the leader changes.
func (s *server) complete(id string, t transfer) (err error) {
	const tries = 10
	for range tries {
		_, err = s.node.Propose(credit(id, t))
		if !errors.Is(err, kit.ErrNoLeader) && !errors.Is(err, kit.ErrLeaderChanged) {
			break
		}
		time.Sleep(100 * time.Millisecond)
	}
	return err
}

func credit(id string, t transfer) kit.Request {
	return kit.Request{Method: "credit", Args: kit.Args{"id": id, "name": t.To, "amount": strconv.Itoa(t.Amount)}}
}

// Lead completes the open transfers, since the machines that began them may be gone.
func (s *server) Lead(term int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for id, t := range s.Open {
		// If this fails the machine no longer leads, and its successor tries again.
		go s.node.ProposeIn(term, credit(strconv.Itoa(id), t))
	}
}

func (s *server) Apply(r kit.Request) (string, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	a, amount := s.Accounts[r.Name()], r.Int("amount")
	switch {
	case r.Method == "open" && a != nil:
		return "", kit.ErrExists
	case r.Method == "open":
		s.Accounts[r.Name()] = &account{}
	case a == nil:
		return "", kit.ErrNotFound
	case r.Method == "credit":
		s.credit(a, r.Int("id"), amount)
	case r.Method == "freeze":
		a.Frozen = r.Args["frozen"] == "true"
	case a.Frozen:
		return "", errors.New("the account is frozen")
	case r.Method == "deposit":
		a.Balance += amount
		s.Total += amount
	case a.Balance < amount:
		return "", errors.New("the balance is too low")
	case r.Method == "withdraw":
		a.Balance -= amount
		s.Total -= amount
	case r.Method == "debit":
		return s.debit(a, r)
	}
	return "", nil
}

// debit opens a transfer, and returns its ID.
func (s *server) debit(from *account, r kit.Request) (string, error) {
	t := transfer{r.Args["to"], r.Int("amount")}
	if to := s.Accounts[t.To]; to == nil || to == from {
		return "", errors.New("there is no other account of that name")
	}
	from.Balance -= t.Amount
	s.Open[r.Index] = t
	return strconv.Itoa(r.Index), nil
}

func (s *server) credit(to *account, id, amount int) {
	if _, open := s.Open[id]; s.node.Fixed && !open {
		return
	}
	to.Balance += amount
	delete(s.Open, id)
}

func (s *server) State() any { return s.state }

func (s *server) Restore(snapshot kit.Snapshot) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.state = state{}
	snapshot.Decode(&s.state)
}
