package nativeworker

import (
	"cmp"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strconv"
	"strings"
)

// isLocal reports whether a request comes straight from this machine, and is addressed to this server's loopback port.
// The Host header reveals a proxy, a forwarded port, and another site's name that resolves to loopback (DNS rebinding).
func isLocal(r *http.Request) bool {
	server, ok := r.Context().Value(http.LocalAddrContextKey).(*net.TCPAddr)
	client, err := netip.ParseAddrPort(r.RemoteAddr)
	if !ok || err != nil || !server.IP.IsLoopback() || !client.Addr().IsLoopback() {
		return false
	}
	host := url.URL{Host: r.Host}
	namesLoopback := host.Hostname() == "localhost" || net.ParseIP(host.Hostname()).IsLoopback()
	return namesLoopback && cmp.Or(host.Port(), "80") == strconv.Itoa(server.Port) && !isForwarded(r)
}

// isForwarded recognizes the proxies that rewrite the Host header. No browser uses HTTP/1.0, but nginx does.
func isForwarded(r *http.Request) bool {
	for name := range r.Header { // order: any match decides
		if name == "Forwarded" || name == "Via" || name == "X-Real-Ip" || strings.HasPrefix(name, "X-Forwarded-") {
			return true
		}
	}
	return !r.ProtoAtLeast(1, 1)
}
