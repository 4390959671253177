package webform

import "interleave/cmd/internal/weblink"

// Preset is a value of a setting, or a link, that a form offers with one click.
type Preset struct {
	Choice
	Help string `json:"help"`
}

var shortAndLong = Preset{
	Choice{"short:9:ops=4;long:1:ops=40", "Short and long transactions"},
	"One in ten has 40 operations instead of 4.",
}

// overloadLink has the runs of examples/overload.yaml.
const overloadLink = "command=run&protocol=2pl,to,occ&distribution=uniform&keys=1000&cpus=1&cpu-op=400us&replication=quorum&" +
	"rate=220&clients=200&fault=surge=3:clients@3s%2B1s&duration=15s&seed=1..3&mpl=0,8&deadline=0s,150ms"

// mapLink sweeps two settings, so that its result is a map. With the default transactions and clients, it would take
// several times as long, and timestamp ordering would have no steady state at theta 1.2 with 99% reads.
const mapLink = "command=run&protocol=2pl,to,occ&distribution=zipfian&theta=0.3,0.6,0.9,1.2&read=0.1,0.5,0.9,0.99&seed=auto&" +
	"ops=4&clients=12&replication=quorum"

// phasesLink makes the keys hot and the requests write-heavy for a while.
const phasesLink = "command=run&protocol=2pl,to,occ&distribution=zipfian&theta=0.3&seed=1..3&replication=quorum&" +
	"phases=calm:1s%3Bsale:1s:theta=0.99,read=0.2%3Bafter:1s"

var experiments = []Preset{
	{Choice{weblink.DefaultExperiment, "Skew"}, "Which protocol is fastest as the keys become skewed?"},
	{Choice{mapLink, "Who wins where"}, "Which protocol is fastest at each theta and share of reads?"},
	{Choice{overloadLink, "Overload"}, "Which protocol recovers from a surge of load, and what helps?"},
	{Choice{phasesLink, "Phases"}, "How does each protocol fare when the workload changes over time?"},
}
