package realcluster

import (
	"cmp"
	"fmt"
	"net/netip"
	"slices"
	"strings"

	"interleave/experiments/realcluster/machine"
	"interleave/experiments/realcluster/transport"
	"interleave/txnproto"
)

// member is a node that has joined.
type member struct {
	// id and name are set when the last node joins.
	id   int
	name string

	machine.Allotment
	from, to netip.Addr // the node's end of its connection, and that of this process
	loopback bool       // see transport.Message
	conn     *transport.Conn
	answers  chan *transport.Message
}

// place says where the node runs.
func (m *member) place() string { return fmt.Sprintf("%s at %v", m.Host, m.from) }

// roster is the nodes that have joined.
type roster []*member

// with returns the roster with another node. The order does not depend on that of joining, so that a measurement that
// is repeated or resumed has its shards on the same CPUs.
func (r roster) with(node *member) roster {
	r = append(r, node)
	slices.SortFunc(r, func(a, b *member) int {
		return cmp.Or(cmp.Compare(a.Host, b.Host), slices.Compare(a.CPUs, b.CPUs), cmp.Compare(a.Quota.CPUs, b.Quota.CPUs), a.from.Compare(b.from))
	})
	return r
}

func (r roster) number() {
	for id, node := range r {
		node.id = id
		node.name = fmt.Sprintf("node %v on %s", txnproto.NodeID(id), node.place())
	}
}

func (r roster) String() string {
	var places []string
	for _, node := range r {
		places = append(places, node.place())
	}
	return cmp.Or(strings.Join(places, ", "), "none")
}

// relocation returns the host on which a node must listen for the others to reach it, or "" if its own choice will do.
// kernel is that of this process.
//
// A node on this machine can join over loopback although it was given the machine's name, which Debian resolves to
// 127.0.1.1. It then gets the address at which a node elsewhere has reached this process.
func (r roster) relocation(node *member, kernel string) (string, error) {
	if !node.loopback {
		return "", nil
	}
	remote := slices.IndexFunc(r, func(m *member) bool { return !m.to.IsLoopback() && m.from != m.to })
	if remote >= 0 && node.Kernel == kernel {
		return r[remote].to.String(), nil
	}
	// A tunnel hides the addresses of both of its ends.
	if slices.ContainsFunc(r, func(m *member) bool { return m.Kernel != node.Kernel }) {
		return "", fmt.Errorf("%s has joined over loopback, where other machines cannot reach it: want its address in simulate join --advertise", node.name)
	}
	return "", nil
}
