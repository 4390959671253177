package runset

import (
	"strconv"
	"strings"
	"time"

	"interleave/reports/result"
)

// Distribution is how a run chooses its keys.
type Distribution struct {
	Name  string // such as zipfian; "" if the workload has no choice
	Theta string // "" if the distribution has no such parameter
}

// DistributionOf returns the key distribution of a run.
func DistributionOf(r *result.Result) Distribution {
	return Distribution{r.Setting("distribution"), r.Setting("theta")}
}

// String formats the distribution for a table cell: "zipfian 0.8".
func (d Distribution) String() string {
	if d.Theta == "" {
		return d.Name
	}
	return d.Name + " " + d.Theta
}

// Value is the value that a varying setting has in some runs.
type Value struct {
	Setting, Text string
	Keys          Distribution // set if Setting is distribution, whose Text includes theta
}

// ValueOf returns the run's value of a setting. The value of distribution includes theta.
func ValueOf(r *result.Result, setting string) Value {
	if setting == "distribution" {
		keys := DistributionOf(r)
		return Value{setting, keys.String(), keys}
	}
	return Value{Setting: setting, Text: r.Setting(setting)}
}

// Zipfian reports whether the value is a Zipfian distribution, which its theta identifies.
func (v Value) Zipfian() bool { return v.Keys.Name == "zipfian" && v.Keys.Theta != "" }

// Position is the place of a setting's value on a numeric scale. The value is split into a prefix and a trailing
// number or duration, such as "zipfian " and "0.8". Values with the same prefix lie on the same scale. Number is
// "" if the value does not end in a number or duration.
type Position struct {
	Prefix, Number string
	Magnitude      float64
}

// Position returns the position of the value on its scale.
func (v Value) Position() Position {
	prefix, number := v.Keys.Name+" ", v.Keys.Theta
	if number == "" {
		at := strings.LastIndexAny(v.Text, " :=") + 1
		prefix, number = v.Text[:at], v.Text[at:]
	}
	if x, err := strconv.ParseFloat(number, 64); err == nil {
		return Position{prefix, number, x}
	}
	if d, err := time.ParseDuration(number); err == nil {
		return Position{prefix, number, float64(d)}
	}
	return Position{Prefix: v.Text}
}
