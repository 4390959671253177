package nativeworker

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"os"
	"sync"
)

// An Owner is the user who gets workers. The kernel knows who has opened a loopback connection, so there is no secret that
// a link, a cookie or a command line could give away, or that a restart would change.
type Owner struct {
	UID int
	// Everyone makes each user of this machine count as the owner.
	Everyone bool
	// Refused is told why a local connection does not count as the owner's.
	Refused func(error)
}

// isOwnerKey is the context key of a func() bool, which decides once for each connection.
type isOwnerKey struct{}

// ConnContext must be the ConnContext of the http.Server. Without it, no request is the owner's.
func (o Owner) ConnContext(ctx context.Context, conn net.Conn) context.Context {
	return context.WithValue(ctx, isOwnerKey{}, sync.OnceValue(func() bool { return o.Everyone || o.hasOpened(conn) }))
}

// IsOwner reports whether a request comes straight from the Owner, on this machine. It must be called by the request's
// handler, which it aborts if the client has gone.
func IsOwner(r *http.Request) bool {
	isOwner, ok := r.Context().Value(isOwnerKey{}).(func() bool)
	return ok && isLocal(r) && isOwner()
}

func (o Owner) hasOpened(conn net.Conn) bool {
	client, server := endpoint(conn.RemoteAddr()), endpoint(conn.LocalAddr())
	if owned, _ := hasSocket(o.UID, client, server); owned {
		return true
	}
	// The server's own end tells a stranger from a system that does not answer, and from a client that has gone.
	switch open, err := hasSocket(os.Geteuid(), server, client); {
	case err != nil:
		o.Refused(fmt.Errorf("this system does not tell who has opened it (%w)", err))
	case open:
		o.Refused(errors.New("it does not come from a program of yours"))
	default: // A browser that drops a request must not start the build of the static site.
		panic(http.ErrAbortHandler)
	}
	return false
}

func endpoint(address net.Addr) netip.AddrPort {
	a := address.(*net.TCPAddr).AddrPort()
	return netip.AddrPortFrom(a.Addr().Unmap(), a.Port())
}
