package testbed

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
)

// conversion builds a Config. It keeps the first error, so that a mapping can be written without checks.
type conversion struct {
	Config
	file      string
	overrides Overrides
	steady    bool // see File.Steady
	err       error
}

// These are the limits of the simulator's settings. Checking them here lets an error name the file's own setting.
const (
	maxClients    = 10_000_000
	maxNodes      = 1000
	maxOps        = 1_000_000
	maxRows       = 1 << 47
	maxWarehouses = 1 << 19
	maxSeconds    = 1_000_000
)

// failf records an error. line is 0 if it concerns the whole file.
func (c *conversion) failf(line int, format string, args ...any) {
	if c.err != nil {
		return
	}
	place := c.file
	if line > 0 {
		place += ":" + strconv.Itoa(line)
	}
	c.err = message.Errorf("%s: %v", place, message.Sprintf(format, args...))
}

// refuseSwitch refuses a value that changes the result, that the simulator cannot follow, and that the testbeds' published
// configurations do not have. lacking completes the sentence "NAME is VALUE, but", and usual is the published value.
func (c *conversion) refuseSwitch(line int, name string, value any, lacking string, usual any) {
	c.failf(line, "%s is %s, but %s: want %s", name, format(value), lacking, format(usual))
}

// approximatef records a difference from the testbed.
func (c *Config) approximatef(format string, args ...any) {
	if m := message.Sprintf(format, args...); !slices.Contains(message.Strings(c.Approximations), m.String()) {
		c.Approximations = append(c.Approximations, m)
	}
}

// stated reports whether the user has given a setting, even if only with the value that it has anyway.
func (c *conversion) stated(key string) bool {
	_, ok := c.overrides[key]
	return ok
}

// overridden reports whether the user has changed any of the settings.
func (c *conversion) overridden(keys ...string) bool {
	return slices.ContainsFunc(keys, func(key string) bool { return c.overrides[key] != nil })
}

// set adds a setting, unless the user has given it.
func (c *conversion) set(key string, value any) {
	if c.overridden(key) {
		return
	}
	c.Settings = append(c.Settings, Setting{key, format(value)})
}

// setParam adds a parameter of a protocol, unless the user has given it with or without the protocol's name.
func (c *conversion) setParam(protocol, name string, value any) {
	if !c.overridden("param." + name) {
		c.set("param."+protocol+"."+name, value)
	}
}

func format(value any) string {
	switch v := value.(type) {
	case float64:
		// Twelve digits remove the rounding errors of a difference such as 1 - 0.9.
		rounded, _ := strconv.ParseFloat(strconv.FormatFloat(v, 'g', 12, 64), 64)
		return strconv.FormatFloat(rounded, 'f', -1, 64)
	case time.Duration:
		return units.Duration(v)
	default:
		return fmt.Sprint(v)
	}
}

// bounds describes the valid values of a number.
type bounds struct {
	least, most float64
	integer     bool
}

var fraction = bounds{0, 1, false}

func integers(least, most float64) bounds { return bounds{least, most, true} }

func (b bounds) contain(x float64) bool {
	return x >= b.least && x <= b.most && (!b.integer || x == math.Trunc(x))
}

// String describes the bounds for an error.
func (b bounds) String() string {
	kind := "a number"
	if b.integer {
		kind = "an integer"
	}
	return fmt.Sprintf("%s from %s to %s", kind, strconv.FormatFloat(b.least, 'f', -1, 64), strconv.FormatFloat(b.most, 'f', -1, 64))
}

// The settings of each group below only make sense together. If the user gives one of them, the file sets none.
var (
	mixKeys    = []string{"mix", "read", "update", "rmw", "insert", "scan", "workload-param.delete", "workload-param.read-for-update"}
	lengthKeys = []string{"requests", "duration", "per-client", "phases"}
)

// keepsMix reports whether the file's YCSB operation mix applies.
func (c *conversion) keepsMix() bool { return !c.overridden(mixKeys...) }

// replicated reports whether the user has given a setting that calls for replication.
func (c *conversion) replicated() bool {
	return slices.ContainsFunc([]string{"replicas", "replication", "regions", "fault", "crash"}, func(key string) bool {
		return slices.ContainsFunc(c.overrides[key], func(value string) bool { return value != "none" && value != "1" })
	})
}

// setOneServer selects a single node without replication, unless the user asks for replication.
func (c *conversion) setOneServer(shards int64) {
	if c.replicated() {
		c.approximatef("the simulator's default cluster replaces the single server, because the given settings need replication")
		return
	}
	c.set("machines", 1)
	c.set("replication", "none")
	c.setShards(shards)
}

// setShards sets the number of shards, and notes if the user has added nodes that would have none.
func (c *conversion) setShards(shards int64) {
	c.set("shards", shards)
	if !c.overridden("shards") && !c.replicated() && c.givenNumber("machines") > float64(shards) {
		c.approximatef("%v does not change the file's number of shards, %d, so some nodes are idle: give %v too",
			message.Setting("nodes"), shards, message.Setting("shards"))
	}
}

// givenNumber returns the number that the user has given for a setting, or 0.
func (c *conversion) givenNumber(key string) float64 {
	n, _ := strconv.ParseFloat(strings.Join(c.overrides[key], ","), 64) // The spec has validated it.
	return n
}

// longRequests is the number of requests from which a run is slow to simulate.
const longRequests = 100_000

// setClients sets the number of clients, unless the user has, and returns the number that applies.
func (c *conversion) setClients(clients int64) float64 {
	if c.overridden("clients") {
		return c.givenNumber("clients")
	}
	c.set("clients", clients)
	return float64(clients)
}

// setDuration sets the run length, unless the user has. warmup is 0 for the simulator's default. rate is a rough
// estimate of the requests per second.
func (c *conversion) setDuration(warmup, measured time.Duration, rate float64) {
	if c.overridden(lengthKeys...) {
		return
	}
	total := c.setWarmup(warmup) + measured
	c.set("duration", total)
	c.allowLength(total, rate)
}

// givenDuration returns the duration that the user has given for a setting, or 0.
func (c *conversion) givenDuration(key string) time.Duration {
	d, _ := time.ParseDuration(strings.Join(c.overrides[key], ",")) // The spec has validated it.
	return d
}

// setWarmup sets the warm-up, unless the user has or it is 0, and returns the one that applies.
func (c *conversion) setWarmup(warmup time.Duration) time.Duration {
	if c.overridden("warmup") {
		return c.givenDuration("warmup")
	}
	if warmup > 0 {
		c.set("warmup", warmup)
	}
	return warmup
}

// allowLength marks a long run, and raises the limit on its virtual time.
func (c *conversion) allowLength(total time.Duration, rate float64) {
	if given := c.givenNumber("rate"); given > 0 {
		rate = given
	} else if c.overridden("think", "network", "regions") {
		rate = 0 // the estimate does not apply
	}
	c.Long = rate*total.Seconds() >= longRequests
	if total > time.Hour {
		c.set("max-virtual-time", total)
	}
}

// list joins names for a message, and abbreviates a long list.
func list(names []string) string { return listUpTo(12, names) }

func listUpTo(most int, names []string) string {
	if len(names) > most {
		return fmt.Sprintf("%s and %d more", strings.Join(names[:most], ", "), len(names)-most)
	}
	return strings.Join(names, ", ")
}
