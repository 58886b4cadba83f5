package dtls

import (
	"encoding/binary"
	"fmt"
	"strings"
)

var (
	// The only encrypted handshake message of DTLS 1.2 is Finished.
	recordNames    = map[byte]string{20: "ChangeCipherSpec", 21: "alert", 22: "Finished", 23: "data", 25: "cid", 26: "ACK"}
	handshakeNames = map[byte]string{
		1: "ClientHello", 2: "ServerHello", 3: "HelloVerifyRequest", 11: "Certificate", 12: "ServerKeyExchange",
		13: "CertificateRequest", 14: "ServerHelloDone", 15: "CertificateVerify", 16: "ClientKeyExchange",
	}
)

// describe names the records of a datagram, up to the first whose header depends on the session.
func describe(packet any) string {
	const header = 13
	var names []string
	for rest := packet.([]byte); len(rest) > header; {
		if is13 := rest[0]>>5 == 1; is13 { // only the last two bits of the epoch are visible
			names = append(names, fmt.Sprint("epoch", rest[0]&3))
			break
		}
		name := recordNames[rest[0]]
		if isPlain := binary.BigEndian.Uint16(rest[3:]) == 0; isPlain && name == "Finished" {
			name = handshakeNames[rest[header]]
		}
		names = append(names, name)
		if name == "cid" {
			break
		}
		rest = rest[header+binary.BigEndian.Uint16(rest[header-2:]):]
	}
	return strings.Join(names, ", ")
}
