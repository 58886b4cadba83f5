package dtls

import (
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"io"
	"math/big"
	"time"

	"github.com/pion/dtls/v4"
	"github.com/pion/dtls/v4/pkg/crypto/ciphersuite"
	"github.com/pion/dtls/v4/pkg/crypto/elliptic"
	"github.com/pion/dtls/v4/pkg/protocol"
	"github.com/pion/logging"
)

type settings struct {
	versions string
	auth     string
	mtu      int
	cid      bool // connection IDs
	cookie   bool
	retry    bool // the server takes only a curve for which the client has sent no key share
	store    bool // of sessions, for resumption
	listener bool
	replies  bool // the goroutine that reads also answers each record
}

func (s settings) is13() bool { return s.versions == "1.3" || s.versions == "both" }

var noLogs = dtls.WithLoggerFactory(&logging.DefaultLoggerFactory{Writer: io.Discard})

var certificate = func() tls.Certificate {
	key := ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	template := &x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC)}
	der := must(x509.CreateCertificate(nil, template, template, key.Public(), key))
	return tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}
}()

func (n *node) options() []dtls.Option {
	options := []dtls.Option{
		noLogs,
		dtls.WithMTU(n.mtu),
		dtls.WithServerName("b"),
		dtls.WithInsecureSkipVerify(true),
		dtls.WithSupportedProtocols("test"),
	}
	isOld := n.versions == "1.2" || n.versions == "oldclient" && n.env.ID == client ||
		n.versions == "oldserver" && n.env.ID == server
	if isOld {
		options = append(options, dtls.WithMaxVersion(protocol.Version1_2))
	}
	if n.versions == "1.3" {
		options = append(options, dtls.WithMinVersion(protocol.Version1_3))
	}
	if n.auth == "psk" {
		psk := dtls.PSK{Identity: []byte("a"), Key: []byte("0123456789abcdef")}
		offer := func() ([]dtls.PSK, error) { return []dtls.PSK{psk}, nil }
		choose := func([][]byte) (*dtls.PSK, error) { return &psk, nil }
		options = append(options, dtls.WithPSK(offer, choose),
			dtls.WithCipherSuites(ciphersuite.TLS_AES_128_GCM_SHA256, ciphersuite.TLS_PSK_WITH_AES_128_GCM_SHA256))
	} else {
		options = append(options, dtls.WithCertificates(certificate))
	}
	if n.cid {
		options = append(options, dtls.WithConnectionID(dtls.RandomCIDGenerator(8), dtls.CIDPathMigrationRRC))
	}
	if n.retry && n.env.ID == server {
		options = append(options, dtls.WithEllipticCurves(elliptic.P256))
	}
	if n.store {
		options = append(options, dtls.WithSessionStore(n.saved))
	}
	return options
}

func (n *node) clientOptions() []dtls.ClientOption {
	var options []dtls.ClientOption
	for _, o := range n.options() {
		options = append(options, o)
	}
	return options
}

func (n *node) serverOptions() []dtls.ServerOption {
	options := []dtls.ServerOption{dtls.WithInsecureSkipVerifyHello(!n.cookie)}
	if n.auth == "mutual" {
		options = append(options, dtls.WithClientAuth(dtls.RequireAnyClientCert))
	}
	for _, o := range n.options() {
		options = append(options, o)
	}
	return options
}

type store map[string]dtls.Session

func (s store) Set(key []byte, session dtls.Session) error {
	s[string(key)] = session
	return nil
}

func (s store) Get(key []byte) (dtls.Session, error) { return s[string(key)], nil }

func (s store) Del(key []byte) error {
	delete(s, string(key))
	return nil
}
