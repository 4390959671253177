package main

import (
	"bytes"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
)

// A suite is a set of tests, with the flags that they need.
type suite struct {
	name      string
	buildFlag string
	timeout   string // for each package; when it expires, go test names the running tests
	has       func(*source, test) bool
	// separate are the packages whose tests take minutes each. Each test gets its own go command, so that they share the CPUs
	// evenly, and a failure leaves the others in the test cache.
	separate []string
	// alone is a package that runs last, and beside no other. Its tests keep a pair of processes taking turns on each CPU, which takes
	// twice the CPU time if they share it.
	alone string
}

// With the same build tags, the linters, the slow suite and the long suite share their compiled packages.
const allTags = "slow,long"

var suites = []suite{
	{name: "slow", buildFlag: "-tags=" + allTags, timeout: "60m", has: isSlow},
	{
		name: "long", buildFlag: "-tags=" + allTags, timeout: "90m", has: isLong, alone: "./experiments/prototest",
		separate: []string{"./cmd/simulate/cli", "./cmd/simulate/extended", "./experiments/prototest", "./txnproto/conformance/suite"},
	},
	{name: "race", buildFlag: "-race", timeout: "20m", has: isConcurrent},
}

func suiteNamed(name string) (suite, error) {
	i := slices.IndexFunc(suites, func(s suite) bool { return s.name == name })
	if i < 0 {
		return suite{}, fmt.Errorf("suite %q is not allowed: want slow, long or race", name)
	}
	return suites[i], nil
}

func isSlow(s *source, t test) bool { return fullTier(s, t) == slowTier }
func isLong(s *source, t test) bool { return fullTier(s, t) == longTier }

// fullTier returns the tier in which a test runs all its cases. A sample covers the rule of its test, so the further
// cases can wait for the long suite. The releases are an exception, because each is a promise of its own.
func fullTier(s *source, t test) tier {
	switch {
	case t.file.tier != defaultTier || !s.sampled[t.name]:
		return t.file.tier
	case s.readsReleases[t.name]:
		return slowTier
	default:
		return longTier
	}
}

// concurrency matches Go code that starts a goroutine or synchronizes with one. A lazy value, as of sync.OnceValue, is no
// sign that the tests of its package have a second goroutine.
const concurrency = `(?m)(^|[{;])\s*go [\w.]*[([]|\.AfterFunc\(|\bsync\.(Cond|Map|Mutex|RWMutex|WaitGroup)\b|` +
	`^(import)?\s*"(sync/atomic|testing/synctest|golang.org/x/sync/\w+)"$`

var (
	concurrentCode = regexp.MustCompile(concurrency)
	concurrentTest = regexp.MustCompile(concurrency + `|\bstart\(t,|--jobs(", "| )[2-9]|NewWorker|\bsearchWith\(`)
	importsSync    = regexp.MustCompile(`(?m)^(import)?\s*"sync(/atomic)?"$`)
)

// Most tests of these packages check the results of single-threaded simulations, which the race detector makes ten
// times slower.
var largePackages = []string{"./sim", "./sim/fuzz/fuzzer", "./cmd/simulate/cli"}

// isConcurrent selects the default tests of the packages that have concurrent code. Of a large package, it selects only
// those that are concurrent themselves, or that start processes or parallel jobs.
func isConcurrent(s *source, t test) bool {
	switch {
	case t.file.tier != defaultTier:
		return false
	case slices.Contains(largePackages, s.dir):
		return concurrentTest.Match(t.text) || importsSync.Match(t.file.text)
	default:
		return s.concurrent
	}
}

// A selection is the tests that one go command runs, all of one package.
type selection struct {
	dir   string
	tests []string
}

// A package with more sequential tests than this runs in two halves.
const mostSequential = 50

// selectFrom returns the suite's tests in the given directories. The selections with the most tests come first, because
// they tend to take longest, and should not be left to run alone at the end.
func (s suite) selectFrom(files fs.FS, dirs []string) ([]selection, error) {
	var selections []selection
	for _, dir := range dirs {
		src, err := readSource(files, dir)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", path.Clean(dir), err)
		}
		var names []string
		sequential := 0
		for _, t := range src.tests {
			if !s.has(src, t) {
				continue
			}
			names = append(names, t.name)
			if !bytes.Contains(t.text, []byte("\n\tt.Parallel()")) {
				sequential++
			}
		}
		slices.Sort(names)
		names = slices.Compact(names) // Files for different platforms may define the same test.
		for _, part := range s.divide(dir, names, sequential) {
			selections = append(selections, selection{dir, part})
		}
	}
	slices.SortStableFunc(selections, func(a, b selection) int { return len(b.tests) - len(a.tests) })
	return selections, nil
}

// divide returns the tests of a package, grouped by the go command that runs them.
func (s suite) divide(dir string, tests []string, sequential int) [][]string {
	switch {
	case len(tests) == 0 || slices.Contains(s.separate, dir):
		return slices.Collect(slices.Chunk(tests, 1))
	case sequential > mostSequential:
		return [][]string{tests[:len(tests)/2], tests[len(tests)/2:]}
	default:
		return [][]string{tests}
	}
}
