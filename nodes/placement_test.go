package nodes

import (
	"slices"
	"strings"
	"testing"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/txnproto"
)

func TestHostOf(t *testing.T) {
	const dallas, washington, london, tokyo, saoPaulo = 0, 1, 2, 3, 4 // node n is in zone n modulo 5
	type list = []txnproto.NodeID
	// The first leader is the home in the cases whose names mention one.
	for name, c := range map[string]struct {
		network        string
		zone           netsim.Zone
		leaders, avoid list
		want           list // for the first four clients of the zone
	}{
		"all nodes lead":                 {"lan", 0, list{2, 1, 0, 1}, nil, list{0, 1, 2, 0}},
		"some nodes lead":                {"lan", 0, list{7, 3}, nil, list{3, 7, 3, 7}},
		"a leader has failed":            {"lan", 0, list{0, 1, 2}, list{0}, list{1, 2, 1, 2}},
		"all leaders have failed":        {"lan", 0, list{0, 1}, list{0, 1}, list{2, 3, 4, 5}},
		"one home":                       {"five-regions", dallas, list{tokyo}, nil, list{3, 3, 3, 3}},
		"a home on a LAN":                {"lan", 0, list{2, 1, 0}, nil, list{2, 2, 2, 2}},
		"a home near the other rows":     {"five-regions", tokyo, list{washington, dallas, washington, dallas}, nil, list{1, 1, 1, 1}},
		"a home far from the other rows": {"five-regions", dallas, list{tokyo, 5, tokyo, 5}, nil, list{5, 5, 5, 5}},
		"beside the failed home":         {"five-regions", dallas, list{tokyo}, list{tokyo}, list{8, 13, 8, 13}},
		"the home's zone is lost":        {"five-regions", dallas, list{tokyo}, list{3, 8}, list{0, 5, 10, 0}},
		"leaders in its zone":            {"five-regions", tokyo, list{0, 1, 2, 3, 4, 8}, nil, list{3, 8, 3, 8}},
		"all leaders are far":            {"five-regions", london, list{0, 5, 0}, nil, list{0, 5, 0, 5}},
		"the nearer of two":              {"five-regions", london, list{dallas, washington}, nil, list{1, 1, 1, 1}},
		"the leaders surround them":      {"five-regions", dallas, list{london, tokyo, saoPaulo}, nil, list{0, 5, 10, 0}},
	} {
		const machines = 15
		config, err := netsim.Preset(c.network, machines)
		if err != nil {
			t.Fatal(err)
		}
		net, err := netsim.New(event.New(), 1, config)
		if err != nil {
			t.Fatal(err)
		}
		home := func(txnproto.ClientID) netsim.Site { return config.Client(c.zone) }
		sites := newClientSites(&Config{Net: net, Machines: machines, ClientSite: home}, len(c.want))
		var got list
		for client := range txnproto.ClientID(len(c.want)) {
			got = append(got, sites.hostOf(client, c.leaders, strings.Contains(name, "home"), c.avoid))
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
