package workloads

import (
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// The parameters that make a workload choose its rows by home region. Either one enables that, even as 0.
const (
	MultiHomeParam   = "multi-home"
	ForeignHomeParam = "foreign-home"
)

// homeParams declares the two parameters. They have no default, because 0 differs from leaving them out.
func homeParams() []txnproto.Param {
	return []txnproto.Param{{
		Name: MultiHomeParam, Kind: txnproto.ParamFloat, Max: 1, Alternatives: []string{"0", "0.2", "0.5"},
		Help: "fraction of transactions with rows from the client's region and one other; any value enables home regions",
	}, {
		Name: ForeignHomeParam, Kind: txnproto.ParamFloat, Max: 1, Alternatives: []string{"0", "0.2"},
		Help: "fraction of transactions whose rows all have one home, other than the client's region; any value enables home regions",
	}}
}

// shareTolerance absorbs the rounding errors in a sum of fractions.
const shareTolerance = 1e-9

// homeChoice chooses the home regions of each transaction for a shardChoice.
type homeChoice struct {
	given string // the name of a parameter that enabled homes, for errors
	multi float64
	// pMulti is the probability that a transaction of several items is multi-home, and pForeign that a
	// single-home transaction is foreign.
	pMulti, pForeign float64

	regionalClients
	shards [][]int // by region; a shard's index there is its partition
	homes  []int   // the regions that have shards
}

// newHomeChoice reads the parameters. It returns nil if neither is given.
func newHomeChoice(p txnproto.Params) (*homeChoice, error) {
	var h homeChoice
	var foreign float64
	if p.Given(ForeignHomeParam) {
		h.given, foreign = ForeignHomeParam, p.Float(ForeignHomeParam)
	}
	if p.Given(MultiHomeParam) {
		h.given, h.multi = MultiHomeParam, p.Float(MultiHomeParam)
	}
	switch {
	case h.given == "":
		return nil, nil
	case h.multi+foreign > 1+shareTolerance:
		return nil, clashf([]string{MultiHomeParam, ForeignHomeParam}, "multi-home is %v and foreign-home is %v: want a sum of at most 1", h.multi, foreign)
	case foreign > 0:
		h.pForeign = foreign / max(1-h.multi, foreign)
	}
	return &h, nil
}

// calibrate makes the overall share of multi-home transactions the requested one. The share free of all
// transactions draws several items, and the share forced is multi-home in any case. why explains these limits,
// which depend on params.
func (h *homeChoice) calibrate(free, forced float64, why string, params ...string) error {
	if h == nil {
		return nil
	}
	params = append(params, MultiHomeParam)
	switch {
	case h.multi > forced+free+shareTolerance:
		return clashf(params, "multi-home is %v, but %s: want at most %.9g", h.multi, why, forced+free)
	case h.multi < forced-shareTolerance:
		return clashf(params, "multi-home is %v, but %s: want at least %.9g", h.multi, why, forced)
	case free > 0:
		h.pMulti = (h.multi - forced) / free
	}
	return nil
}

// locate groups the shards by home, and checks that the requested transactions are possible.
func (h *homeChoice) locate(at *txnproto.Homes) error {
	if len(at.Regions) < 2 {
		return clashf([]string{h.given}, "%s needs a network of several zones, but this one has a single zone: want %v or a %v such as five-regions",
			h.given, message.Setting("regions"), message.Setting("network"))
	}
	h.regionalClients, h.shards, h.homes = newRegionalClients(at), make([][]int, len(at.Regions)), nil
	for shard, home := range at.OfShard {
		h.shards[home] = append(h.shards[home], shard)
	}
	var empty []string
	for region, name := range at.Regions {
		if len(h.shards[region]) > 0 {
			h.homes = append(h.homes, region)
		} else if h.count[region] > 0 {
			empty = append(empty, name)
		}
	}
	remedy := message.Sprintf("want a shard's leader in every zone: at least %d shards and nodes, and no %v", len(at.Regions), message.Setting("leaders"))
	switch {
	case len(empty) > 0:
		return clashf([]string{h.given}, "%s needs rows in each client's zone, but no row has its home in %s: %v", h.given, strings.Join(empty, ", "), remedy)
	case len(h.homes) == 1 && h.multi+h.pForeign > 0:
		return clashf([]string{h.given}, "%s needs a second home, but all rows have their home in %s: %v", h.given, at.Regions[h.homes[0]], remedy)
	}
	return nil
}

// draw returns the shards of a transaction's homes. second is nil for a single-home transaction.
func (h *homeChoice) draw(s *rng.Stream, client txnproto.ClientID, items int) (first, second []int) {
	own := h.OfClient(client)
	other := func() []int {
		i := slices.Index(h.homes, own) + 1 + int(s.Uint64n(uint64(len(h.homes)-1)))
		return h.shards[h.homes[i%len(h.homes)]]
	}
	switch {
	case items > 1 && s.Float64() < h.pMulti:
		return h.shards[own], other()
	case s.Float64() < h.pForeign:
		return other(), nil
	default:
		return h.shards[own], nil
	}
}

// regionalClients numbers the clients of each region, so that they can be spread over its data.
type regionalClients struct {
	*txnproto.Homes
	rank  []int32 // by client: the number of earlier clients in its region
	count []int32 // by region
}

func newRegionalClients(h *txnproto.Homes) regionalClients {
	c := regionalClients{h, make([]int32, h.Clients), make([]int32, len(h.Regions))}
	for client := range c.rank {
		region := h.OfClient(txnproto.ClientID(client))
		c.rank[client] = c.count[region]
		c.count[region]++
	}
	return c
}
