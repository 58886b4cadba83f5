package load

// A stream is a package of random numbers that can be drawn from the run
// instead. Its value takes the package's place in a selector.
type stream struct {
	Name string // of the value in the added file
	Text string // the added file: imports and the value
}

// Streams are the packages, by import path. In the text, ijongo_ stands for
// the prefix of the package.
var Streams = map[string]stream{
	"math/rand": {"mathrand", `
import (
	ijongo_rand "math/rand"

	ijongo_rt "github.com/ijongo/ijongo/runtime/tool/probe"
)

var ijongo_mathrand = ijongo_rand.New(ijongo_rt.Source{})

func ijongo_mathrandRand(*ijongo_rand.Rand) *ijongo_rand.Rand             { return ijongo_mathrand }
func ijongo_mathrandSource(ijongo_rand.Source) ijongo_rand.Source         { return ijongo_mathrand }
func ijongo_mathrandSource64(ijongo_rand.Source64) ijongo_rand.Source64   { return ijongo_mathrand }
func ijongo_mathrandAny(interface{}) *ijongo_rand.Rand                    { return ijongo_mathrand }
`},
	"math/rand/v2": {"mathrand2", `
import (
	ijongo_rand "math/rand/v2"

	ijongo_rt "github.com/ijongo/ijongo/runtime/tool/probe"
)

var ijongo_mathrand2 = ijongo_rand.New(ijongo_rt.Source{})

func ijongo_mathrand2Rand(*ijongo_rand.Rand) *ijongo_rand.Rand     { return ijongo_mathrand2 }
func ijongo_mathrand2Source(ijongo_rand.Source) ijongo_rand.Source { return ijongo_mathrand2 }
func ijongo_mathrand2PCG(*ijongo_rand.PCG) ijongo_rand.Source      { return ijongo_mathrand2 }
func ijongo_mathrand2ChaCha8(*ijongo_rand.ChaCha8) ijongo_rand.Source { return ijongo_mathrand2 }
func ijongo_mathrand2Any(interface{}) *ijongo_rand.Rand            { return ijongo_mathrand2 }
`},
	"crypto/rand": {"cryptorand", `
import (
	ijongo_crypto "crypto/rand"
	ijongo_base32 "encoding/base32"
	ijongo_io "io"
	ijongo_big "math/big"

	ijongo_rt "github.com/ijongo/ijongo/runtime/tool/probe"
)

var ijongo_cryptorand ijongo_stream

func ijongo_cryptorandSource(ijongo_io.Reader) ijongo_io.Reader { return ijongo_cryptorand.Reader }

// ijongo_stream has the functions and the variable of crypto/rand.
type ijongo_stream struct{ ijongo_rt.Reader }

// Int draws as crypto/rand.Int does from the same reader, so that a harness
// that sets crypto/rand.Reader plays an input alike without the rewriter.
func (s ijongo_stream) Int(_ ijongo_io.Reader, max *ijongo_big.Int) (*ijongo_big.Int, ijongo_rt.Error) {
	return ijongo_crypto.Int(s.Reader, max)
}

func (s ijongo_stream) Text() ijongo_rt.String {
	var src [17]ijongo_rt.Byte
	s.Read(src[:])
	return ijongo_base32.StdEncoding.EncodeToString(src[:])[:26]
}
`},
}
