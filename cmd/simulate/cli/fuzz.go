package cli

import (
	"fmt"
	"io"
	"math"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/parts"
	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/rng"
	"interleave/sim/fuzz/fuzzer"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// fuzzCommand implements simulate fuzz.
type fuzzCommand struct {
	env        *environment
	runs       int
	minutes    float64 // 0 means no time limit
	seed       rng.Seed
	protocols  []string
	policy     string
	faultKinds []string
	size       string
	part       partFlag
	jobs       int
	keepGoing  bool
	onlyCase   int // 0 means all cases
}

func newFuzzCommand(env *environment) *cobra.Command {
	cmd := &fuzzCommand{env: env, runs: 1000, seed: 1}
	c := &cobra.Command{
		Use:   "fuzz",
		Short: "Search for bugs with random settings and fault plans",
		Long: `Simulate random cases, each a protocol, a workload, settings and a fault plan.
One case in three has no faults and many conflicts instead. Most cases are
small, but one in 15 has tens of clients, many keys and mostly default settings.

A failed check, a failure to recover, a panic or a hang stops the search. The
case is then shrunk and printed as a simulate run command, and the exit code
is 1.

With --commit, nearly all cases have several shards, and most lose a leader
while commits are in flight.`,
		Example: `  simulate fuzz --minutes 10
  simulate fuzz --protocol 2pl,occ --runs 5000 --seed 7 --keep-going
  simulate fuzz --protocol ssi --fault-kinds none
  simulate fuzz --commit coordinator-log --read-path read-index`,
		Args: noArgs,
		RunE: cmd.run,
	}
	countVar(c, &cmd.runs, "runs", 1, math.MaxInt32, "number of cases, in all parts together; unlimited if only --minutes is given")
	c.Flags().Var(minutesFlag(&cmd.minutes), "minutes", "start no case after this much wall-clock time")
	c.Flags().Var(seedFlag(&cmd.seed), "seed", "random seed that the cases are drawn from")
	c.Flags().StringSliceVar(&cmd.protocols, "protocol", nil, "`protocols` to test (default: all)")
	c.Flags().StringVar(&cmd.policy, "policy", "", "`name` of a policy that all cases use (see: simulate list policies)")
	for _, part := range parts.All {
		c.Flags().StringSlice(part, nil, "`values` of the setting "+part+" to test (default: drawn at random)")
	}
	c.Flags().StringSliceVar(&cmd.faultKinds, "fault-kinds", nil, "`kinds` of fault to draw from; none adds cases without faults (default: all, including none; see: simulate list faults)")
	c.Flags().StringVar(&cmd.size, "size", fuzzer.SizeNames[fuzzer.AllSizes], "`size` of the cases: small, ordinary or all")
	c.Flags().Var(&cmd.part, "part", "execute one part of the cases, such as 2/4 for the second of four, or auto as in simulate run")
	jobsVar(c, &cmd.jobs, "cases")
	c.Flags().BoolVar(&cmd.keepGoing, "keep-going", false, "list all failures, grouped by message, instead of shrinking the first")
	countVar(c, &cmd.onlyCase, "case", 1, math.MaxInt32, "execute only this case of the same --seed and choice of protocols, parts, faults and size")
	return c
}

func (cmd *fuzzCommand) run(c *cobra.Command, _ []string) error {
	if given := givenFlags(c, "runs", "minutes", "part"); cmd.onlyCase > 0 && len(given) > 0 {
		return badf("case: cannot be used with --%s: want one of them", given[0])
	}
	ctx, env := c.Context(), cmd.env
	search, err := cmd.newSearch(c)
	if err != nil {
		return err
	}
	var skipped []string
	if search.Space, skipped, err = search.Compatible(); err != nil {
		return bad(err)
	}
	for _, note := range skipped {
		env.note(note)
	}
	if cmd.onlyCase > 0 {
		if err := cmd.noteCase(search.Space); err != nil {
			return err
		}
	}
	env.setGracePeriod(reportGrace)
	status := pool.NewStatus(env.err)
	search.Progress = status.Show
	report, err := search.Run(ctx)
	status.Stop()
	if err != nil {
		return err
	}
	if _, err := io.WriteString(env.out, report.Text(env.program.invocation)); err != nil {
		return resultsWriteError(err)
	}
	if ctx.Err() != nil {
		return exit.Interrupted("interrupted after " + plural(report.Runs, "run"))
	}
	if len(report.Failures) > 0 {
		env.fail()
	}
	return nil
}

// noteCase prints the simulate run command that corresponds to --case.
func (cmd *fuzzCommand) noteCase(space fuzzer.Space) error {
	c, err := space.Case(cmd.onlyCase)
	if err != nil {
		return err
	}
	r, err := c.Run()
	if err == nil {
		cmd.env.note(fmt.Sprintf("case %d is %s", cmd.onlyCase, cmd.env.program.invocation.Command(r.Command())))
	}
	return err
}

// newSearch returns the search that the flags describe.
func (cmd *fuzzCommand) newSearch(c *cobra.Command) (fuzzer.Search, error) {
	if !c.Flags().Changed("protocol") {
		cmd.protocols = []string{"all"}
	}
	if !c.Flags().Changed("fault-kinds") {
		cmd.faultKinds = []string{"all"}
	}
	if cmd.minutes > 0 && !c.Flags().Changed("runs") {
		cmd.runs = 0 // There is no limit.
	}
	// Even a single job gets a worker process, which can crash or hang without ending the search.
	s := fuzzer.Search{First: 1, Step: 1, Last: cmd.runs, KeepGoing: cmd.keepGoing, Parallel: cmd.jobs, NewExecutor: pool.NewWorker}
	if err := cmd.part.resolve(os.Getenv); err != nil {
		return s, err
	}
	switch {
	case cmd.onlyCase > 0:
		s.First, s.Last = cmd.onlyCase, cmd.onlyCase
	case cmd.part.isSet():
		s.First, s.Step = cmd.part.i, cmd.part.n
	}
	if cmd.minutes > 0 {
		s.Deadline = time.Now().Add(time.Duration(cmd.minutes * float64(time.Minute)))
	}
	protocols := spec.New()
	if err := protocols.Set("protocol", strings.Join(cmd.protocols, ",")); err != nil {
		return s, bad(err)
	}
	s.Seed, s.Protocols = cmd.seed, strings.Split(protocols.Get("protocol"), ",")
	s.Policy, s.Parts = cmd.policy, map[string]string{}
	for _, part := range parts.All {
		if values, _ := c.Flags().GetStringSlice(part); c.Flags().Changed(part) { // The flag exists, so there is no error.
			s.Parts[part] = strings.Join(values, ",")
		}
	}
	size := slices.Index(fuzzer.SizeNames, input.Choice(cmd.size, fuzzer.SizeNames))
	if size < 0 {
		return s, unknownNameError("size", cmd.size, fuzzer.SizeNames)
	}
	s.Size = fuzzer.Size(size)
	var err error
	s.Kinds, s.FaultFree, err = parseFaultKinds(cmd.faultKinds)
	return s, err
}

// parseFaultKinds returns the named kinds in registry order, and reports whether one of the names
// is "none".
func parseFaultKinds(wanted []string) (kinds []*fault.Kind, none bool, err error) {
	known := []string{"all", fault.None}
	for _, k := range fault.Kinds() {
		known = append(known, k.Name)
	}
	if len(wanted) == 0 {
		wanted = []string{""}
	}
	for i, name := range wanted {
		if wanted[i] = input.Choice(name, known); !slices.Contains(known, wanted[i]) {
			return nil, false, unknownNameError("fault-kinds", name, known)
		}
	}
	has := func(name string) bool { return slices.Contains(wanted, "all") || slices.Contains(wanted, name) }
	return slices.DeleteFunc(fault.Kinds(), func(k *fault.Kind) bool { return !has(k.Name) }), has(fault.None), nil
}

// seedFlag returns a flag that accepts the same values as the setting seed.
func seedFlag(seed *rng.Seed) pflag.Value {
	parse := func(s string) (rng.Seed, bool) {
		var r spec.Run
		err := r.Set("seed", s)
		return r.Seed, err == nil
	}
	return &scalarFlag[rng.Seed]{seed, "int", "an integer of at least 0", parse}
}

// minutesFlag returns a flag that takes a positive number of minutes.
func minutesFlag(minutes *float64) pflag.Value {
	const maxMinutes = 1_000_000
	parse := func(s string) (float64, bool) {
		x, err := strconv.ParseFloat(input.Number(s), 64)
		return x, err == nil && x > 0 && x <= maxMinutes
	}
	return &scalarFlag[float64]{minutes, "number", fmt.Sprintf("a number above 0 and at most %d", maxMinutes), parse}
}
