// Package verdicts counts how often --require, compare and nightly give a wrong verdict, or refuse to give a clear one.
//
// It knows the program only by its command line, its CSV output and its exit codes, so it shares no rule with the code
// that it judges. For each command, it takes these steps:
//
//  1. It draws the command from the seed and the command's number (commands.go).
//  2. It finds the true values in longer runs, or on more seeds (truth.go).
//  3. It tries bounds on both sides of those values (bounds.go), and comparisons with and without a loss
//     (comparisons.go).
//  4. It counts the verdicts, and compares the counts with the aims (score.go).
package verdicts

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"

	"interleave/internal/kernel/rng"
)

// judge has the options of one judgement, and its score so far.
type judge struct {
	seed           rng.Seed
	commands, jobs int
	first          int
	parts          []string
	followUps      bool
	cache          string
	simulate       string // the executable to judge
	before         string // the executable whose CPU time is the reference, if any
	slower         string // the executable with a planted loss, if nightly is judged
	scratch        string // a directory that is removed at the end
	score          *score
}

// Main judges the commands that args select, which are a seed and flags. It returns an error if an aim is missed.
func Main(args []string, out io.Writer) error {
	j := &judge{score: newScore(out)}
	err := j.parse(args)
	if err != nil {
		return err
	}
	if j.scratch, err = os.MkdirTemp("", "verdicts"); err != nil {
		return err
	}
	defer os.RemoveAll(j.scratch)
	if err := j.build(); err != nil {
		return err
	}

	numbers := make(chan int)
	var workers sync.WaitGroup
	for range j.jobs {
		workers.Go(func() {
			for number := range numbers {
				if err := j.judgeCommand(number); err != nil {
					j.score.addError(number, err)
				}
			}
		})
	}
	for i := range j.commands {
		numbers <- j.first + i
	}
	close(numbers)
	workers.Wait()
	return j.score.conclude()
}

func (j *judge) parse(args []string) error {
	const allParts = "bounds,comparisons,nightly,time"
	cache, _ := os.UserCacheDir() // Without one, the cache is in the working directory.
	flags := flag.NewFlagSet("tunecheck verdicts SEED", flag.ExitOnError)
	flags.IntVar(&j.commands, "commands", 80, "number of commands")
	flags.IntVar(&j.first, "first", 0, "number of the first command")
	flags.IntVar(&j.jobs, "jobs", 1, "number of commands to judge in parallel")
	flags.BoolVar(&j.followUps, "follow-ups", true, "let --require make follow-up runs; if false, only simulate report sees the bounds")
	flags.StringVar(&j.cache, "cache", filepath.Join(cache, "interleave-verdicts"), "`directory` for the runs that give the true values")
	flags.StringVar(&j.simulate, "simulate", "", "`executable` to judge (default: a build of ./cmd/simulate)")
	flags.StringVar(&j.before, "before", "", "`executable` with which to compare the CPU time; without it, that part is skipped")
	parts := flags.String("parts", allParts, "what to judge; nightly needs the source of the executable in the working directory")

	if len(args) == 0 || strings.HasPrefix(args[0], "-") {
		flags.Usage()
		return errors.New("the first argument must be a seed")
	}
	seed, err := strconv.ParseUint(args[0], 10, 64)
	if err = cmp.Or(err, flags.Parse(args[1:])); err != nil {
		return err
	}
	if j.commands < 1 || j.jobs < 1 {
		return errors.New("-commands and -jobs must be at least 1")
	}
	j.seed = rng.Seed(seed)
	j.parts = strings.Split(*parts, ",")
	for _, part := range j.parts {
		if !slices.Contains(strings.Split(allParts, ","), part) {
			return fmt.Errorf("unknown part %q: want some of %s", part, allParts)
		}
	}
	return os.MkdirAll(j.cache, 0o777)
}

// trial is one command under judgement.
type trial struct {
	*judge
	program     // the executable to judge, with the command's own directory for files
	number      int
	command     command
	base        values // the command's run as it was drawn
	digest      string // the digest of that run
	clientsUsed int    // its clients, if it is an open loop that has added any
	truths      truths
	truthWork   float64 // the estimated CPU seconds of the runs in truths
}

// judgeCommand draws one command, and adds its verdicts to the score.
func (j *judge) judgeCommand(number int) error {
	const comparedEvery, nightlyEvery = 2, 8 // These parts need many runs, so they take a sample of the commands.
	dir, err := os.MkdirTemp(j.scratch, "")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	t := &trial{judge: j, program: program{path: j.simulate, dir: dir}, number: number}
	compares := slices.Contains(j.parts, "comparisons") && number%comparedEvery == 0
	runsNightly := slices.Contains(j.parts, "nightly") && number%nightlyEvery == 0
	bounds := slices.Contains(j.parts, "bounds")

	steps := []struct {
		name   string
		needed bool
		do     func() error
	}{
		{"base run", true, t.drawOrdinary},
		{"truth", bounds || compares || runsNightly, t.findTruths},
		{"bounds", bounds, t.tryBounds},
		{"comparisons", compares || runsNightly, func() error { return t.tryComparisons(compares, runsNightly) }},
		{"time", slices.Contains(j.parts, "time") && j.before != "", t.timeBound},
	}
	for _, step := range steps {
		if !step.needed {
			continue
		}
		t.cpu = 0
		if err := step.do(); err != nil {
			return fmt.Errorf("%s: %w", step.name, err)
		}
		j.score.addCPU(step.name, t.cpu)
	}
	return nil
}

// draw returns the random stream for one of the command's choices, which does not depend on the parts that run.
func (t *trial) draw(purpose string) drawer {
	return drawer{t.seed.Stream(fmt.Sprint(purpose, "/", t.number))}
}
