package node

import (
	"net"
	"net/netip"
	"slices"
	"strconv"
)

// endpoint is where a node awaits the other nodes.
type endpoint struct {
	bound      string // the host to listen on; "" means all interfaces
	advertised string // the host that the others dial
	port       int    // 0 means any
}

// endpointAt returns an endpoint on one address of this machine.
func endpointAt(host string, port int) endpoint { return endpoint{host, host, port} }

// advertisedEndpoint returns the endpoint for a host that the user has chosen. Unless that is one of the machine's own
// addresses, the node cannot tell on which interface the others arrive: they may resolve a name differently, or be
// forwarded from an address.
func advertisedEndpoint(host string, port int, own []net.Addr) endpoint {
	ip, _ := netip.ParseAddr(host) // A name gives the zero address.
	isOwn := slices.ContainsFunc(own, func(a net.Addr) bool {
		network, ok := a.(*net.IPNet)
		return ok && network.IP.Equal(ip.AsSlice())
	})
	if isOwn || ip.IsLoopback() || host == "localhost" {
		return endpointAt(host, port)
	}
	return endpoint{advertised: host, port: port}
}

// listen returns a listener, and the address at which the other nodes reach it.
func (e endpoint) listen() (net.Listener, string, error) {
	l, err := net.Listen("tcp", net.JoinHostPort(e.bound, strconv.Itoa(e.port)))
	if err != nil {
		return nil, "", err
	}
	return l, net.JoinHostPort(e.advertised, strconv.Itoa(l.Addr().(*net.TCPAddr).Port)), nil
}
