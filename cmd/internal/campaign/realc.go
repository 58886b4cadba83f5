package campaign

import (
	"strings"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// doubtRealC adds a doubt if C code has used the host, because the host cannot simulate it. The machines then share
// its files, and no fault reaches them. The user accepts that by asking for real C.
func doubtRealC(p *Progress) {
	const accepted = abi.EnvC + "=real"
	usesHost := strings.Contains(p.Unsimulated, "for C, which uses those of the host")
	if usesHost && !strings.Contains(p.Unsimulated, accepted) {
		p.addUntested(quote.Line(p.Unsimulated) + " (search on Linux for amd64, or set " + accepted + " if the C code only computes)")
	}
}
