package cli

import (
	"context"
	"fmt"
	"io"
	"math"
	"os"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/parts"
	"interleave/internal/engine/fault"
	"interleave/internal/experiment/fuzzer"
	"interleave/internal/experiment/pool"
	"interleave/sim/rng"
	"interleave/sim/spec"
)

type fuzzFlags struct {
	runs, only, jobs int
	minutes          minutesFlag
	seed             seedFlag
	protocols, kinds []string
	part             share
	parts            map[string]string // by setting
	keepGoing        bool
}

func (a *app) fuzzCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "fuzz",
		Short: "Search for bugs with random settings and fault plans",
		Long: `Simulate random cases, each a protocol, a workload, settings and a fault plan.
One case in three has no faults and many conflicts instead. A failed check, a
failure to recover, a panic or a hang stops the search. The case is then shrunk
and printed as a simulate run command, and the exit code is 1.

With --commit, nearly all cases have several shards, and most lose a leader
while commits are in flight.`,
		Example: `  simulate fuzz --minutes 10
  simulate fuzz --protocol 2pl,occ --runs 5000 --seed 7 --keep-going
  simulate fuzz --protocol ssi --fault-kinds none
  simulate fuzz --commit coordinator-log --read-path read-index`,
		Args: noArgs,
	}
	f := &fuzzFlags{runs: 1000, jobs: min(runtime.NumCPU(), maxProcesses), seed: 1}
	countVar(c.Flags(), &f.runs, "runs", 1, math.MaxInt32, "number of cases, in all parts together; unlimited if only --minutes is given")
	c.Flags().Var(&f.minutes, "minutes", "start no case after this much wall-clock time")
	c.Flags().Var(&f.seed, "seed", "random seed that the cases are drawn from")
	c.Flags().StringSliceVar(&f.protocols, "protocol", nil, "protocols to test (default: all)")
	for _, p := range parts.All {
		c.Flags().StringSlice(p.Setting, nil, "values of this setting of simulate run to test (default: drawn at random)")
	}
	c.Flags().StringSliceVar(&f.kinds, "fault-kinds", nil, "kinds of fault to draw from; none adds cases without faults (default: all, including none; see: simulate list faults)")
	c.Flags().Var(&f.part, "part", "execute one part of the cases, such as 2/4 for the second of four, or auto as in simulate run")
	countVar(c.Flags(), &f.jobs, "jobs", 1, maxProcesses, "number of cases to execute in parallel, in separate processes")
	c.Flags().BoolVar(&f.keepGoing, "keep-going", false, "list all failures, grouped by message, instead of shrinking the first")
	countVar(c.Flags(), &f.only, "case", 1, math.MaxInt32, "execute only this case of the same --seed and choice of protocols, parts and faults")
	c.RunE = func(c *cobra.Command, _ []string) error {
		for _, name := range []string{"runs", "minutes", "part"} {
			if f.only > 0 && c.Flags().Changed(name) {
				return badf("case: cannot be used with --%s: want one of them", name)
			}
		}
		if !c.Flags().Changed("protocol") {
			f.protocols = []string{"all"}
		}
		if !c.Flags().Changed("fault-kinds") {
			f.kinds = []string{"all"}
		}
		f.parts = map[string]string{}
		for _, p := range parts.All {
			if values, _ := c.Flags().GetStringSlice(p.Setting); c.Flags().Changed(p.Setting) { // it is defined above
				f.parts[p.Setting] = strings.Join(values, ",")
			}
		}
		if f.minutes > 0 && !c.Flags().Changed("runs") {
			f.runs = 0
		}
		return a.fuzz(c.Context(), f)
	}
	return c
}

func (a *app) fuzz(ctx context.Context, f *fuzzFlags) error {
	search, err := f.search()
	if err != nil {
		return err
	}
	var skipped []string
	if search.Space, skipped, err = search.Compatible(); err != nil {
		return bad(err)
	}
	for _, note := range skipped {
		a.note(note)
	}
	if f.only > 0 {
		if err := a.noteCase(search.Space, f.only); err != nil {
			return err
		}
	}
	a.patience.Store(int64(reportGrace))
	status := pool.NewStatus(a.err)
	search.Progress = status.Show
	report, err := search.Run(ctx)
	status.Stop()
	if err != nil {
		return err
	}
	if _, err := io.WriteString(a.out, a.program.inCommands(report.String())); err != nil {
		return fmt.Errorf("write the results: %w", err)
	}
	if ctx.Err() != nil {
		return exit.Interrupted("interrupted after " + plural(report.Runs, "run"))
	}
	if len(report.Failures) > 0 {
		a.code = exitFailed
	}
	return nil
}

func (a *app) noteCase(space fuzzer.Space, n int) error {
	c, err := space.Case(n)
	if err != nil {
		return err
	}
	r, err := c.Run()
	if err == nil {
		a.note(fmt.Sprintf("case %d is %s", n, a.program.inCommands(r.Command())))
	}
	return err
}

func (f *fuzzFlags) search() (fuzzer.Search, error) {
	// Even a single job gets a worker process, which can crash or hang without ending the search.
	s := fuzzer.Search{First: 1, Step: 1, Last: f.runs, KeepGoing: f.keepGoing, Parallel: f.jobs, NewExecutor: pool.NewWorker}
	if err := f.part.settle(os.Getenv); err != nil {
		return s, err
	}
	switch {
	case f.only > 0:
		s.First, s.Last = f.only, f.only
	case f.part.n > 0:
		s.First, s.Step = f.part.i, f.part.n
	}
	if f.minutes > 0 {
		s.Deadline = time.Now().Add(time.Duration(float64(f.minutes) * float64(time.Minute)))
	}
	protocols := spec.New()
	if err := protocols.Set("protocol", strings.Join(f.protocols, ",")); err != nil {
		return s, bad(err)
	}
	s.Seed, s.Protocols = rng.Seed(f.seed), strings.Split(protocols.Get("protocol"), ",")
	s.Parts = f.parts
	var err error
	s.Kinds, s.FaultFree, err = faultKinds(f.kinds)
	return s, err
}

// faultKinds returns the named kinds in the order of the registry, and whether they include none.
func faultKinds(wanted []string) (kinds []*fault.Kind, none bool, err error) {
	known := []string{"all", fault.None}
	for _, k := range fault.Kinds() {
		known = append(known, k.Name)
	}
	if len(wanted) == 0 {
		wanted = []string{""}
	}
	for i, name := range wanted {
		if wanted[i] = input.Choice(name, known); !slices.Contains(known, wanted[i]) {
			return nil, false, badf("fault-kinds: %q is unknown%s: want one of %s", name, suggestion(name, known), strings.Join(known, ", "))
		}
	}
	has := func(name string) bool { return slices.Contains(wanted, "all") || slices.Contains(wanted, name) }
	return slices.DeleteFunc(fault.Kinds(), func(k *fault.Kind) bool { return !has(k.Name) }), has(fault.None), nil
}

// seedFlag takes what the setting seed does.
type seedFlag rng.Seed

func (s *seedFlag) String() string { return strconv.FormatUint(uint64(*s), 10) }

func (s *seedFlag) Set(text string) error {
	var r spec.Run
	err := r.Set("seed", text)
	*s = seedFlag(r.Seed)
	return err
}

// Type implements pflag.Value.
func (s *seedFlag) Type() string { return "int" }

func (s *seedFlag) wanted() string { return "an integer of at least 0" }

// minutesFlag is a positive number of minutes, or 0 if it is not given.
type minutesFlag float64

const maxMinutes = 1_000_000

func (m *minutesFlag) String() string { return strconv.FormatFloat(float64(*m), 'f', -1, 64) }

func (m *minutesFlag) Set(s string) error {
	x, err := strconv.ParseFloat(input.Number(s), 64)
	if err != nil || !(x > 0 && x <= maxMinutes) {
		return errNotWanted
	}
	*m = minutesFlag(x)
	return nil
}

// Type implements pflag.Value.
func (m *minutesFlag) Type() string { return "number" }

func (m *minutesFlag) wanted() string {
	return fmt.Sprintf("a number above 0 and at most %d", maxMinutes)
}
