//go:build unix

package nativeworker

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"
)

// connect returns both ends of a connection to a new listener.
func connect(t *testing.T, host string) (client, server net.Conn) {
	t.Helper()
	listener, err := net.Listen("tcp", net.JoinHostPort(host, "0"))
	if err != nil {
		t.Skip(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	if client, err = net.Dial("tcp", listener.Addr().String()); err == nil {
		server, err = listener.Accept()
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _, _ = client.Close(), server.Close() })
	return client, server
}

// hangUp returns once the server has seen the end of the connection.
func hangUp(client, server net.Conn) {
	_ = client.Close()
	_, _ = server.Read(make([]byte, 1))
}

func TestWhoHasASocket(t *testing.T) {
	for name, ask := range map[string]func(int, netip.AddrPort, netip.AddrPort) (bool, error){"kernel": askKernel, "lsof": askLsof} {
		for _, host := range []string{"127.0.0.1", "::1"} {
			t.Run(name+" "+host, func(t *testing.T) {
				if _, err := exec.LookPath("lsof"); name == "lsof" && err != nil || name == "kernel" && runtime.GOOS != "linux" {
					t.Skip("this system lacks it")
				}
				client, server := connect(t, host)
				me, from, to := os.Geteuid(), endpoint(client.LocalAddr()), endpoint(client.RemoteAddr())
				if found, err := ask(me, from, to); !found {
					t.Errorf("the test's own connection is not found: %v", err)
				}
				deny := func(what string, uid int, local, remote netip.AddrPort) {
					if found, _ := ask(uid, local, remote); found {
						t.Errorf("user %d has %s", uid, what)
					}
				}
				deny("the test's connection", me+1, from, to)
				deny("a connection from a port on which it only listens", me, to, netip.AddrPortFrom(to.Addr(), 1))
				hangUp(client, server)
				deny("a closed connection", me, from, to)
				deny("a closed connection", 0, from, to)
			})
		}
	}
}

// verdict returns what becomes of a local request on a connection.
func verdict(t *testing.T, owner Owner, server net.Conn) (text string) {
	defer func() {
		if v := recover(); v != nil {
			text = v.(error).Error()
		}
	}()
	owner.Refused = func(why error) { text = why.Error() }
	ctx := owner.ConnContext(context.WithValue(t.Context(), http.LocalAddrContextKey, server.LocalAddr()), server)
	r := httptest.NewRequestWithContext(ctx, http.MethodGet, "http://"+server.LocalAddr().String(), nil)
	r.RemoteAddr = server.RemoteAddr().String()
	if IsOwner(r) {
		return "owner"
	}
	return text
}

// unknownConn has ends that the system does not know.
type unknownConn struct{ net.Conn }

func (unknownConn) LocalAddr() net.Addr { return &net.TCPAddr{IP: net.IPv4(127, 255, 255, 254)} }

func TestOwner(t *testing.T) {
	client, server := connect(t, "127.0.0.1")
	me := os.Geteuid()
	expect := func(owner Owner, conn net.Conn, want string) {
		t.Helper()
		if got := verdict(t, owner, conn); !strings.HasPrefix(got, want) {
			t.Errorf("%+v: got %q, want %q", owner, got, want)
		}
	}
	expect(Owner{UID: me}, server, "owner")
	expect(Owner{UID: me + 1}, server, "it does not come from a program of yours")
	expect(Owner{UID: me + 1, Everyone: true}, server, "owner")
	hangUp(client, server)
	expect(Owner{UID: me}, server, http.ErrAbortHandler.Error())
	if runtime.GOOS == "linux" {
		t.Setenv("PATH", "")
		expect(Owner{UID: me}, unknownConn{server}, "this system does not tell")
	}
}
