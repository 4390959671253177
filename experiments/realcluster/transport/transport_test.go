package transport

import (
	"crypto/tls"
	"encoding/binary"
	"errors"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"interleave/internal/kernel/rng"
)

// A busy machine must not make a peer count as dead.
func init() { MaxSilence = time.Hour }

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// listen serves on loopback. A refused connection arrives as nil.
func listen(t *testing.T, secret string) (address string, conns <-chan net.Conn) {
	l, accepted := must(net.Listen("tcp", "127.0.0.1:0")), make(chan net.Conn, 1)
	t.Cleanup(func() { l.Close() })
	go must(NewKey(secret)).Serve(l, func(c net.Conn) { accepted <- c }, func(net.Addr) { accepted <- nil })
	return l.Addr().String(), accepted
}

func TestBothSidesNeedTheKey(t *testing.T) {
	secret := NewSecret()
	address, conns := listen(t, secret)
	right, wrong := must(NewKey(" "+secret+"\r\n")), must(NewKey(NewSecret()))
	if _, err := right.Dial(t.Context(), address); err != nil || <-conns == nil {
		t.Errorf("the right key is refused: %v", err)
	}
	if _, err := wrong.Dial(t.Context(), address); !errors.Is(err, ErrWrongKey) || <-conns != nil {
		t.Errorf("a wrong key gives %v", err)
	}
	// These clients trust the listener, so only its own check can refuse them.
	for name, certificates := range map[string][]tls.Certificate{
		"no certificate":      nil,
		"another certificate": wrong.config.Certificates,
		"no private key":      {{Certificate: right.config.Certificates[0].Certificate, PrivateKey: wrong.config.Certificates[0].PrivateKey}},
	} {
		config := right.config.Clone()
		config.Certificates = certificates
		if conn, err := tls.Dial("tcp", address, config); err == nil {
			defer conn.Close()
		}
		if <-conns != nil {
			t.Errorf("a client with %s is accepted", name)
		}
	}
	if _, err := NewKey("password"); err == nil {
		t.Error("a short secret is accepted")
	}
}

func TestLargeMessageIsRefusedUnread(t *testing.T) {
	sender, receiver := net.Pipe()
	go binary.Write(sender, binary.BigEndian, uint32(MaxMessageBytes+1))
	if _, err := NewConn(t.Context(), receiver).Receive(); !errors.Is(err, ErrTooLarge) {
		t.Errorf("got %v", err)
	}
}

func TestOnlyASilentPeerCountsAsDead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, b := net.Pipe()
		idle := NewConn(t.Context(), a)
		time.AfterFunc(3*MaxSilence, func() { idle.Send(&Message{Kind: Open}) })
		if _, err := NewConn(t.Context(), b).Receive(); err != nil {
			t.Errorf("a peer that sends only keepalives gives %v", err)
		}

		_, silent := net.Pipe()
		began := time.Now()
		_, err := NewConn(t.Context(), silent).Receive()
		if took := time.Since(began); took != MaxSilence || !strings.Contains(err.Error(), "silent for") {
			t.Errorf("a silent peer gives %v after %v", err, took)
		}
	})
}

func TestRandomDelaysKeepTheOrderOfAClient(t *testing.T) {
	const messages, least = 100, 5 * time.Millisecond
	a, b := net.Pipe()
	sender, receiver := NewConn(t.Context(), a), NewConn(t.Context(), b)
	network := must(NewNetwork(t.Context(), &Plan{Network: Delay{rng.Uniform(least, 4*least)}}, "test"))
	began := time.Now()
	for i := range messages {
		network.Send(sender, &Message{Kind: Op, Wrote: i})
	}
	for i := range messages {
		if m := must(receiver.Receive()); m.Wrote != i || time.Since(began) < least {
			t.Fatalf("message %d arrived at position %d after %v", m.Wrote, i, time.Since(began))
		}
	}
	network.Send(sender, &Message{Kind: Installed})
	if sent := network.TakeUsage().Sent; len(sent) != 1 || sent[Op] != messages {
		t.Errorf("counted %v", sent)
	}
}

func TestNoMessageOutlastsItsRun(t *testing.T) {
	a, b := net.Pipe()
	sender, receiver := NewConn(t.Context(), a), NewConn(t.Context(), b)
	n, err := NewNetwork(t.Context(), &Plan{Network: Delay{Dist: rng.Constant(time.Millisecond)}}, "clients")
	if err != nil {
		t.Fatal(err)
	}
	closed := make(chan struct{})
	n.At(time.Now(), func() { <-closed }) // This holds back the delayed message.
	n.Send(sender, &Message{Kind: Abort})
	n.Close()
	close(closed)
	n.Send(sender, &Message{Kind: Installed}) // It has no delay.
	n.Delay(&Flow{}, func() { sender.Send(&Message{Kind: Open}) })
	if m, err := receiver.Receive(); err != nil || m.Kind != Open {
		t.Errorf("got %+v, %v; want the start of the next run", m, err)
	}
}
