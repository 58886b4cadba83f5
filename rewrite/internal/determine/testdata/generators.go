package p

import (
	"math/rand"
	rand2 "math/rand/v2"
	"sync"
	"time"
)

var (
	once  sync.Once
	seed  int64 = 7
	kept  *rand.Rand
	next  func() int
	table []int

	_ = rand.New(rand.NewSource(1))                     // want fixed
	_ = rand.New(rand.NewSource(seed))                  // want fixed
	_ = rand2.New(rand2.NewPCG(1, uint64(seed)))        // want fixed
	_ = rand2.New(rand2.NewChaCha8([32]byte{1}))        // want fixed
	_ = rand.New(rand.NewSource(time.Now().UnixNano())) // want seed
)

func lazily(given int64) {
	once.Do(func() {
		table = rand.New(rand.NewSource(given)).Perm(5) // want seed
		local := rand.New(rand.NewSource(given))        // want seed
		table = local.Perm(5)

		kept = rand.New(rand.NewSource(1))          // want fixed
		kept = rand.New(rand.NewSource(given))      // want input
		next = rand.New(rand.NewSource(given)).Int  // want input
		captured := rand.New(rand.NewSource(given)) // want input
		next = func() int { return captured.Int() }

		changed := int64(1)
		changed += given
		kept = rand.New(rand.NewSource(changed)) // want input
		filled := [32]byte{}
		filled[0] = byte(given)
		_ = rand2.New(rand2.NewChaCha8(filled)) // want input
	})
}
