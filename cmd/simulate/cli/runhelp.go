package cli

import (
	"fmt"
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/internal/base/names"
	"interleave/sim/spec"
)

const runIntro = `Simulate a workload and compare concurrency control protocols.

To sweep a setting, give it a list (8,16,32) or a range (1..10, 0..1.2:0.1), or
repeat its flag. Every combination of values is one run. For text values,
such as classes and fault plans, you must repeat the flag.

Examples:
  simulate run --protocol all --distribution zipfian --theta 0.9
  simulate run --clients 8,16,32,64 --protocol 2pl --distribution zipfian
  simulate run --param 2pl.victim=oldest --workload-param op-think=1ms
  simulate run --fault none --fault partition:leader0@1s+3s
  simulate run --protocol 2pl,occ --metric p99 --seed 1..5
  simulate run --rate 500 --think 0s --duration 10s --warmup 1s
`

const runFooter = `
A duration distribution is 2ms (constant), exp:2ms (mean), lognormal:2ms,0.5
(median, sigma), uniform:1ms,3ms or empirical:1ms,2ms*3 (weighted samples).
Parameters: see "simulate list protocol NAME" or "simulate list workload NAME".
`

const shortRunIntro = `Simulate a workload and compare concurrency control protocols.

To sweep a setting, give it a list (8,16,32) or a range (1..10, 0..1.2:0.1).

Examples:
  simulate run --protocol 2pl,to,occ --distribution zipfian --theta 0..1.2:0.3
  simulate run --protocol 2pl --clients 8,16,32,64 --seed 1..5 --metric p99
`

const shortRunFooter = `
"simulate run --help" lists all flags, including those for retries, costs,
regions, faults and SQL. "simulate list" names the protocols and workloads.
`

// commonFlags are the flags that run -h shows, with descriptions that fit on one line with the default. They also come
// first in run --help.
var commonFlags = []struct {
	heading string
	flags   [][2]string // name and description
}{
	{"What to compare", [][2]string{
		{"protocol", "protocols to run, or all"},
		{"param", "protocol parameter, as in 2pl.victim=oldest"},
		{"metric", "rank by this metric, such as p99 or abort_rate"},
		{"seed", "random seeds; 1..5 repeats each run five times"},
	}},
	{"Workload and contention", [][2]string{
		{"workload", "ycsb, tpcc, smallbank and others"},
		{"distribution", "key access distribution"},
		{"theta", "Zipfian skew: 0 is uniform, 0.99 is high"},
		{"keys", "number of rows; fewer rows mean more conflicts"},
		{"ops", "operations per transaction"},
		{"read", "fraction of operations that are reads"},
		{"classes", `transaction classes, as in "short:9:ops=4;long:1:ops=40"`},
		{"clients", "number of concurrent clients, or peak for the best of each row"},
		{"mpl", "most requests admitted at once; 0 = unlimited"},
		{"backoff", "delay before an aborted transaction is retried"},
	}},
	{"Cluster", [][2]string{
		{"shards", "number of shards"},
		{"replicas", "replicas per shard"},
		{"nodes", "number of nodes"},
		{"network", "network preset, latency, or file of round-trip times"},
	}},
	{"Input and output", [][2]string{
		{"out", "output directory for an HTML report, CSV data and figures"},
		{"format", "output format, such as csv or json"},
		{"details", "show all metrics"},
		{"spec", "read settings from a file or a built-in experiment"},
		{"print-spec", "print the settings as a spec file instead of running"},
	}},
}

// withDefault appends a flag's default to its help. It omits a default that says nothing: an empty one, that of a
// switch that is off, and the value "default", whose meaning the help has to explain.
func withDefault(help, value string) string {
	if slices.Contains([]string{"", "[]", "false", "default"}, value) {
		return help
	}
	return help + " (default " + value + ")"
}

// printRunHelp prints the short help for -h, and the full help for --help and the help command.
func printRunHelp(c *cobra.Command, args []string) {
	if slices.Contains(args, "-h") && !slices.Contains(args, "--help") {
		printShortRunHelp(c)
	} else {
		printFullRunHelp(c)
	}
}

// printShortRunHelp lists the flags that most users need.
func printShortRunHelp(c *cobra.Command) {
	w := c.OutOrStdout()
	fmt.Fprint(w, shortRunIntro)
	for _, group := range commonFlags {
		fmt.Fprintf(w, "\n%s:\n", group.heading)
		for _, flag := range group.flags {
			name, help := flag[0], flag[1]
			if f := c.Flags().Lookup(name); isSetting(f) {
				help = withDefault(help, f.DefValue)
			}
			describe(w, "  --%-13s ", name, help)
		}
	}
	fmt.Fprint(w, shortRunFooter)
}

// printFullRunHelp lists every flag of run once, with its default. The common flags come first.
func printFullRunHelp(c *cobra.Command) {
	w := c.OutOrStdout()
	fmt.Fprint(w, c.Long)
	heading := ""
	write := func(f flagHelp) {
		if f.heading != heading {
			heading = f.heading
			fmt.Fprintf(w, "\n%s:\n", heading)
		}
		describe(w, "  --%-22s ", f.name, f.text)
	}
	rest := runFlagsByTopic(c)
	for _, group := range commonFlags {
		for _, flag := range group.flags {
			at := slices.IndexFunc(rest, func(f flagHelp) bool { return f.name == flag[0] })
			write(flagHelp{group.heading, rest[at].name, rest[at].text})
			rest = slices.Delete(rest, at, at+1)
		}
	}
	fmt.Fprint(w, "\nMost experiments need only the flags above. The others follow by topic.\n")
	for _, f := range rest {
		write(f)
	}
	fmt.Fprint(w, runFooter)
}

// flagHelp is the entry of a flag in the full help.
type flagHelp struct{ heading, name, text string }

// runFlagsByTopic returns all flags of run: those of the load, then those of the output, and then the details of the model.
func runFlagsByTopic(c *cobra.Command) []flagHelp {
	var load, output, model []flagHelp
	for _, f := range spec.Fields() {
		entry := flagHelp{f.Group, names.Shown(f.Name), withDefault(f.Help, f.Default)}
		if slices.Contains([]string{"Workload", "Clients", "Retry", "Measurement"}, f.Group) {
			load = append(load, entry)
		} else {
			model = append(model, entry)
		}
	}
	c.Flags().VisitAll(func(f *pflag.Flag) {
		if !isSetting(f) && f.Name != "help" {
			_, help := pflag.UnquoteUsage(f)
			output = append(output, flagHelp{"Input, execution and output", f.Name, withDefault(help, f.DefValue)})
		}
	})
	return slices.Concat(load, output, model)
}
