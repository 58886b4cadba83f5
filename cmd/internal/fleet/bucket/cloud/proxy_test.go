package cloud

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"sync/atomic"
	"testing"
	"time"
)

// proxy receives every request of these tests that is not for the loopback interface.
// All tests share it, because net/http reads HTTPS_PROXY only once.
var proxy interceptor

func TestMain(m *testing.M) {
	if err := proxy.start(); err != nil {
		log.Fatal(err)
	}
	// A client that ignores the proxy must fail, and not reach a real host.
	net.DefaultResolver = &net.Resolver{
		PreferGo: true,
		Dial: func(context.Context, string, string) (net.Conn, error) {
			return nil, errors.New("tests do not resolve names")
		},
	}
	m.Run()
}

// An interceptor is an HTTP proxy that forwards nothing: a mock answers for every host.
type interceptor struct {
	mock      atomic.Pointer[mockAWS]
	key       ed25519.PrivateKey // of the authority and of every host
	authority *x509.Certificate
	secure    *httptest.Server // the end of every tunnel
}

// start makes p the proxy of this process.
func (p *interceptor) start() error {
	p.key = ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	root := &x509.Certificate{Subject: pkix.Name{CommonName: "test"}, IsCA: true, BasicConstraintsValid: true}
	der, err := p.sign(root, root)
	if err != nil {
		return err
	}
	p.authority, err = x509.ParseCertificate(der)
	if err != nil {
		return err
	}
	p.secure = httptest.NewUnstartedServer(p)
	p.secure.TLS = &tls.Config{GetCertificate: p.certificate}
	p.secure.StartTLS()

	address := httptest.NewServer(p).URL
	for _, name := range []string{"HTTP_PROXY", "http_proxy", "HTTPS_PROXY", "https_proxy"} {
		err = errors.Join(err, os.Setenv(name, address))
	}
	return errors.Join(err, os.Unsetenv("NO_PROXY"), os.Unsetenv("no_proxy"))
}

func (p *interceptor) sign(template, parent *x509.Certificate) ([]byte, error) {
	template.NotAfter = time.Now().AddDate(1, 0, 0)
	return x509.CreateCertificate(rand.Reader, template, parent, p.key.Public(), p.key)
}

// certificate issues a certificate for the host that a client asks for.
func (p *interceptor) certificate(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
	der, err := p.sign(&x509.Certificate{DNSNames: []string{hello.ServerName}}, p.authority)
	return &tls.Certificate{Certificate: [][]byte{der}, PrivateKey: p.key}, err
}

// bundle returns the certificate that clients have to trust.
func (p *interceptor) bundle() string {
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: p.authority.Raw}))
}

func (p *interceptor) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method != http.MethodConnect {
		p.mock.Load().ServeHTTP(w, r)
		return
	}
	if err := p.tunnel(w); err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
	}
}

// tunnel connects a client to the TLS server. The client reports a tunnel that breaks.
func (p *interceptor) tunnel(w http.ResponseWriter) error {
	server, err := net.Dial("tcp", p.secure.Listener.Addr().String())
	if err != nil {
		return err
	}
	defer server.Close()
	client, _, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return err
	}
	defer client.Close()
	io.WriteString(client, "HTTP/1.1 200 OK\r\n\r\n")
	go io.Copy(server, client)
	io.Copy(client, server)
	return nil
}
