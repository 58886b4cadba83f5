package isolation

import "testing"

func TestWriteSkew(t *testing.T) {
	h := []Txn{
		{Number: 1, Ops: []Op{{Kind: ReadList, Key: "x"}, {Kind: Append, Key: "y", Value: "a"}}},
		{Number: 2, Ops: []Op{{Kind: Read, Key: "z"}, {Kind: ReadList, Key: "y"}, {Kind: Append, Key: "x", Value: "b"}, {Kind: Write, Key: "z", Value: "c"}}},
	}
	if a := Check(h, StrongSnapshotIsolation); a != nil {
		t.Errorf("got %+v under snapshot isolation", a)
	}
	if a := Check(h, Serializable); a == nil || a.Name != "G2-item" {
		t.Errorf("got %+v, want G2-item", a)
	}
}
