package stored

type Role int

const (
	Follower Role = iota
	Candidate
	Leader
)

type Node struct {
	Term int
	Role Role
}

// Step handles one event.
//
//ijon:group node ; goal election ; doc "a node \"after\" an event"
//ijon:point role = n.Role
//ijon:point term = n.Term ; bins 0, 1, 2.. ; weight 2
//ijon:cross role*term ; atleast 2
//ijon:trans role: all
//ijon:trans term: 0=>1, 0=>1=>"2.."
//ijon:seq won: role == Candidate => role == Leader
func (n *Node) Step(b byte) {
	//ijon:always n.Term >= 0
	//ijon:sometimes late = n.Term > 1<<30 ; rare
	//ijon:set n.Role
	//ijon:max term = n.Term
	switch b % 4 {
	case 0:
		n.Role = Candidate
		n.Term++
	case 1:
		if n.Role == Candidate {
			n.Role = Leader //ijon:cover elected
		}
	case 2:
		n.Role = Follower
	}
}
