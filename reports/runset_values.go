package reports

import (
	"strconv"
	"strings"
	"time"
)

// keyDistribution is how a run chooses its keys.
type keyDistribution struct {
	Name  string // such as zipfian; "" if the workload has no choice
	Theta string // "" if the distribution has no such parameter
}

// distributionOf returns the key distribution of a run.
func distributionOf(r *Result) keyDistribution {
	return keyDistribution{r.Setting("distribution"), r.Setting("theta")}
}

// String returns the form that table cells have: "zipfian 0.8".
func (d keyDistribution) String() string {
	if d.Theta == "" {
		return d.Name
	}
	return d.Name + " " + d.Theta
}

// sweptSetting is the value that a varying setting has in some runs.
type sweptSetting struct {
	Setting, Text string
	Keys          keyDistribution // set if Setting is distribution, whose Text includes theta
}

// valueOf returns the run's value of a setting. The value of distribution includes theta.
func valueOf(r *Result, setting string) sweptSetting {
	if setting == "distribution" {
		keys := distributionOf(r)
		return sweptSetting{setting, keys.String(), keys}
	}
	return sweptSetting{Setting: setting, Text: r.Setting(setting)}
}

// zipfian reports whether the value is a Zipfian distribution, which its theta identifies.
func (v sweptSetting) zipfian() bool { return v.Keys.Name == "zipfian" && v.Keys.Theta != "" }

// sweptValue is a setting's value, split before a final number or duration: "zipfian " and "0.8".
// Values with the same prefix lie on one scale.
type sweptValue struct {
	prefix, number string
	magnitude      float64
}

// scale returns the position of the value on its scale.
func (v sweptSetting) scale() sweptValue {
	prefix, number := v.Keys.Name+" ", v.Keys.Theta
	if number == "" {
		at := strings.LastIndexAny(v.Text, " :=") + 1
		prefix, number = v.Text[:at], v.Text[at:]
	}
	if x, err := strconv.ParseFloat(number, 64); err == nil {
		return sweptValue{prefix, number, x}
	}
	if d, err := time.ParseDuration(number); err == nil {
		return sweptValue{prefix, number, float64(d)}
	}
	return sweptValue{prefix: v.Text}
}
