package node

import (
	"errors"
	"io"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"interleave/experiments/realcluster/transport"
	"interleave/internal/kernel/rng"
	_ "interleave/txnproto/protocols"
)

// A busy machine must not make a peer count as dead.
func init() { transport.MaxSilence = time.Hour }

// testServer returns a server without replicas, and the other end of its connection to the commanding process.
func testServer(t *testing.T, fsync time.Duration) (s *server, address string, commander *transport.Conn) {
	key, err := transport.NewKey(transport.NewSecret())
	if err != nil {
		t.Fatal(err)
	}
	a, b := net.Pipe()
	n := &node{key: key, command: transport.NewConn(t.Context(), a), endpoint: endpointAt("127.0.0.1", 0), tempDir: t.TempDir()}
	s = newServer(n, 0, &transport.Plan{Fsync: transport.Delay{Dist: rng.Constant(fsync)}})
	t.Cleanup(s.close)
	if address, err = s.open(); err != nil {
		t.Fatal(err)
	}
	return s, address, transport.NewConn(t.Context(), b)
}

func wantFailure(t *testing.T, commander *transport.Conn, text string) {
	t.Helper()
	if m, err := commander.Receive(); err != nil || m.Kind != transport.Failed || !strings.Contains(m.Text, text) {
		t.Errorf("got %+v, %v; want a failure with %q", m, err, text)
	}
}

func TestAdvertisedEndpoint(t *testing.T) {
	own := []net.Addr{&net.IPNet{IP: net.ParseIP("192.0.2.1"), Mask: net.CIDRMask(24, 32)}}
	for host, bound := range map[string]string{
		"192.0.2.1": "192.0.2.1", "127.0.1.1": "127.0.1.1", "::1": "::1", "localhost": "localhost", "192.0.2.2": "", "node1": "",
	} {
		if got, want := advertisedEndpoint(host, 7001, own), (endpoint{bound, host, 7001}); got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
}

func TestFilesOfAnEarlierRunDoNoHarm(t *testing.T) {
	idle, _, _ := testServer(t, 0)
	plan := &transport.Plan{
		Protocol: "2pl", Workload: "bank", Clients: 1, Nodes: 1, Replicas: [][]int{{0}}, Placement: "hash",
		LogBatch: 1, ElectionTimeout: time.Hour, Lease: time.Hour,
	}
	for range 2 {
		s := newServer(idle.node, 0, plan)
		address, err := s.open()
		if err == nil {
			err = s.elect([]string{address})
		}
		// Putting the files back imitates a removal that has failed.
		kept := t.TempDir()
		err = errors.Join(err, os.CopyFS(kept, os.DirFS(s.dir)))
		s.close()
		if err = errors.Join(err, os.CopyFS(s.dir, os.DirFS(kept))); err != nil {
			t.Fatal(err)
		}
	}
}

func TestRaftPortNeedsTheKey(t *testing.T) {
	_, address, _ := testServer(t, 0)
	other, _ := transport.NewKey(transport.NewSecret())
	if _, err := other.Dial(t.Context(), address); !errors.Is(err, transport.ErrWrongKey) {
		t.Errorf("got %v", err)
	}
}

func TestWritesDuringASyncShareTheNext(t *testing.T) {
	const delay = 5 * time.Millisecond
	s, _, _ := testServer(t, delay)
	began := time.Now()
	var later []*logWrite
	err := s.disk.write(func() error {
		for i := range 3 {
			later = append(later, &logWrite{store: func() error { return nil }, synced: make(chan struct{})})
			s.disk.queue.Put(later[i])
		}
		return nil
	})
	for _, w := range later {
		<-w.synced
	}
	if syncs := s.disk.writes.Take().Count; err != nil || syncs != 2 || time.Since(began) < 2*delay {
		t.Errorf("%d syncs in %v (%v), want 2, one after the other", syncs, time.Since(began), err)
	}
}

type fullStore struct{ raft.LogStore }

func (fullStore) StoreLogs([]*raft.Log) error { return errors.New("no space left on device") }

func TestFailedWriteEndsTheRun(t *testing.T) {
	s, _, commander := testServer(t, time.Microsecond)
	if (logOnDisk{fullStore{}, s.disk}).StoreLogs(nil) == nil {
		t.Error("Raft is not told")
	}
	wantFailure(t, commander, "cannot write its log: no space")
}

type endlessConn struct{ net.Conn }

func (endlessConn) Read(p []byte) (int, error)  { return len(p), nil }
func (endlessConn) Write(p []byte) (int, error) { return len(p), nil }

func TestRaftMessagesAreBounded(t *testing.T) {
	s, _, commander := testServer(t, 0)
	conn := newRaftConn(s, endlessConn{})
	for range 2 {
		if _, err := io.CopyN(io.Discard, conn, transport.MaxMessageBytes); err != nil {
			t.Fatal(err)
		}
		conn.Write([]byte("answer"))
	}
	if _, err := io.CopyN(io.Discard, conn, transport.MaxMessageBytes+1); !errors.Is(err, transport.ErrTooLarge) {
		t.Errorf("got %v", err)
	}
	wantFailure(t, commander, "larger than 64 MiB")
}
