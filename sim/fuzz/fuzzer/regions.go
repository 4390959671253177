package fuzzer

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// optionalCopiesOdds is one case in how many has full replication, under a protocol that also runs without.
const optionalCopiesOdds = 3

// drawFullReplication gives a protocol that supports it a copy in each of one to four regions. The network, the nodes
// and the shards must fit each other, so they are drawn together. Round trips are independent of each other, which
// lets the logs of the regions arrive in very different orders.
func (d *drawer) drawFullReplication() {
	p := txnproto.MustProtocol(d.run.Protocol)
	if !commit.HasReplica(p) || !d.run.Geography().FullyReplicated() && (d.testsCommit() || intn(d.random, optionalCopiesOdds) > 0) {
		return
	}
	regions := pick(d.random, []int{1, 2, 2, 3, 3, 3, 4})
	roundTrip := func(divisors ...time.Duration) string {
		return strconv.FormatFloat(float64(d.election/pick(d.random, divisors))/float64(time.Millisecond), 'f', -1, 64)
	}
	var rows []string
	for from := range regions {
		var cells []string
		for to := range regions {
			if from == to {
				cells = append(cells, roundTrip(100, 1000))
			} else {
				cells = append(cells, roundTrip(10, 10, 20, 100))
			}
		}
		rows = append(rows, fmt.Sprintf("%c=%s", 'a'+from, strings.Join(cells, "/")))
	}
	all := []setting{
		{"full-replication", pick(d.random, []string{"async", "async", "sync"}), true},
		{"network", "rtt:" + strings.Join(rows, ";"), true},
		{"machines", strconv.Itoa(max(3, regions*(1+intn(d.random, 3)))), true},
		{"shards", strconv.Itoa(regions * (1 + intn(d.random, 3))), true},
		{"logic", "node", true},
	}
	if p.OrdersGlobally {
		all = append(all, setting{"ordering-zone", fmt.Sprintf("%c", 'a'+intn(d.random, regions)), false})
	}
	if !d.try(all...) {
		all[0].value = "async"
		d.try(all...)
	}
}
