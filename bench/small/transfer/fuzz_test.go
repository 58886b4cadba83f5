package transfer

import (
	"fmt"
	"testing"

	"github.com/ijongo/ijongo/cmd/bench/small/kit/harness"
	"github.com/ijongo/ijongo/runtime/cluster"
)

func FuzzServer(f *testing.F) {
	cluster.Fuzz(f, func(c *cluster.Cluster) {
		harness.Declare(c, Main, "a", "b", "c")
		amount := cluster.Between("amount", 1, 3)
		harness.Maker(c, "open")
		harness.Move(c, "deposit", amount)
		harness.Move(c, "withdraw", amount)
		harness.Move(c, "freeze", cluster.OneOf("frozen", "false", "true"))
		harness.Move(c, "transfer", cluster.OneOf("to", harness.Names.Values...), amount)
		harness.Invariant(c, "the books balance", func(bank state) error {
			sum := 0
			for _, a := range bank.Accounts {
				sum += a.Balance
			}
			for _, t := range bank.Open {
				sum += t.Amount
			}
			if sum != bank.Total {
				return fmt.Errorf("the accounts have %d of %d", sum, bank.Total)
			}
			return nil
		})
	})
}
