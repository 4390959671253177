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

var experiments = []Preset{
	{Choice{weblink.DefaultExperiment, "Skew"}, "Which protocol is fastest as the keys become skewed?"},
	{Choice{overloadLink, "Overload"}, "Which protocol recovers from a surge of load, and what helps?"},
}
