package realcluster

import (
	"net/netip"
	"slices"
	"testing"

	"interleave/experiments/realcluster/machine"
)

func memberOn(host, from, to string, cpus ...int) *member {
	m := &member{Allotment: machine.Allotment{Host: host, Kernel: host, CPUs: cpus}, from: netip.MustParseAddr(from), to: netip.MustParseAddr(to)}
	m.loopback = m.from.IsLoopback()
	return m
}

func TestNumbersDoNotDependOnTheOrderOfJoining(t *testing.T) {
	const head = "192.0.2.1"
	want := roster{memberOn("a", "192.0.2.9", head, 2), memberOn("a", "192.0.2.9", head, 10), memberOn("b", "192.0.2.2", head, 0), memberOn("b", "192.0.2.3", head, 0)}
	for _, order := range [][]int{{0, 1, 2, 3}, {3, 2, 1, 0}, {1, 3, 0, 2}} {
		var r roster
		for _, i := range order {
			r = r.with(want[i])
		}
		if !slices.Equal(r, want) {
			t.Errorf("order %v gives %v", order, r)
		}
	}
}

func TestRelocation(t *testing.T) {
	local, byAddress := memberOn("head", "127.0.0.1", "127.0.1.1"), memberOn("head", "198.51.100.1", "198.51.100.1")
	remote, tunnelled := memberOn("a", "192.0.2.2", "192.0.2.1"), memberOn("b", "::1", "::1")
	for name, c := range map[string]struct {
		roster roster
		want   string // for its first node
	}{
		"one machine":            {roster{local, local, byAddress}, ""},
		"beside the command":     {roster{local, byAddress, remote}, "192.0.2.1"},
		"beside a container":     {roster{local, memberOn("head", "2001:db8::2", "2001:db8::1")}, "2001:db8::1"},
		"elsewhere":              {roster{remote, local}, ""},
		"all behind one tunnel":  {roster{tunnelled, tunnelled}, ""},
		"behind a tunnel":        {roster{tunnelled, remote}, "refused"},
		"others behind a tunnel": {roster{local, tunnelled}, "refused"},
	} {
		got, err := c.roster.relocation(c.roster[0], "head")
		if err != nil {
			got = "refused"
		}
		if got != c.want {
			t.Errorf("%s: got %q (%v), want %q", name, got, err, c.want)
		}
	}
}
