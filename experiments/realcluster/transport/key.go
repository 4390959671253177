package transport

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"math/big"
	"net"
	"strings"
	"time"
)

const (
	minSecretLength = 32
	certificateName = "interleave"
	// maxHandshakes bounds the connections that a listener holds for peers that are not authenticated yet.
	maxHandshakes = 256
)

// ErrWrongKey is the error of Dial if the listener has another secret.
var ErrWrongKey = errors.New("it has another key")

// Key authenticates the processes that share a secret, with mutual TLS 1.3. Each derives the same self-signed
// certificate from the secret, presents it, and trusts no other.
type Key struct{ config *tls.Config }

// NewSecret returns a random secret of 256 bits.
func NewSecret() string { return rand.Text() + rand.Text() }

// NewKey derives a key from a secret, without the white space around it. Anyone who connects sees the certificate and
// can test guesses against it, so the secret must be random.
func NewKey(secret string) (*Key, error) {
	secret = strings.TrimSpace(secret)
	if len(secret) < minSecretLength {
		return nil, fmt.Errorf("%d characters are too few: want at least %d random ones", len(secret), minSecretLength)
	}
	seed := sha256.Sum256([]byte(secret))
	private := ed25519.NewKeyFromSeed(seed[:])
	template := &x509.Certificate{
		SerialNumber: big.NewInt(1), DNSNames: []string{certificateName},
		NotBefore: time.Unix(0, 0), NotAfter: time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC),
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, private.Public(), private)
	if err != nil {
		return nil, err
	}
	certificate, err := x509.ParseCertificate(der)
	if err != nil {
		return nil, err
	}
	trusted := x509.NewCertPool()
	trusted.AddCert(certificate)
	return &Key{&tls.Config{
		Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: private}},
		RootCAs:      trusted, ServerName: certificateName,
		ClientCAs: trusted, ClientAuth: tls.RequireAndVerifyClientCert,
		MinVersion: tls.VersionTLS13, SessionTicketsDisabled: true, DynamicRecordSizingDisabled: true,
	}}, nil
}

// Dial returns an authenticated connection.
func (k *Key) Dial(ctx context.Context, address string) (net.Conn, error) {
	dialer := tls.Dialer{Config: k.config, NetDialer: &net.Dialer{Timeout: MaxSilence}}
	conn, err := dialer.DialContext(ctx, "tcp", address)
	if errors.As(err, new(*tls.CertificateVerificationError)) {
		return nil, ErrWrongKey
	}
	return conn, err
}

// Serve accepts connections until the listener fails or is closed, and returns that error. It calls accept for each peer
// that has the key and refuse for any other, in the connection's own goroutine.
func (k *Key) Serve(l net.Listener, accept func(net.Conn), refuse func(net.Addr)) error {
	handshakes := make(chan struct{}, maxHandshakes)
	for {
		raw, err := l.Accept()
		if err != nil {
			return err
		}
		handshakes <- struct{}{}
		go func() {
			ctx, cancel := context.WithTimeout(context.Background(), MaxSilence)
			conn := tls.Server(raw, k.config)
			err := conn.HandshakeContext(ctx)
			cancel()
			<-handshakes
			if err != nil {
				raw.Close()
				refuse(raw.RemoteAddr())
				return
			}
			accept(conn)
		}()
	}
}
