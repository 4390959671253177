package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/base/atomicfile"
	"interleave/sim"
	"interleave/sim/pool/store"
)

// TestPartOfAJobArray: which share each job takes by the variables that systems set.
func TestPartOfAJobArray(t *testing.T) {
	slurm := func(id, low, high, step, count string) string {
		return "SLURM_ARRAY_TASK_ID=" + id + " SLURM_ARRAY_TASK_MIN=" + low + " SLURM_ARRAY_TASK_MAX=" + high + " SLURM_ARRAY_TASK_STEP=" + step + " SLURM_ARRAY_TASK_COUNT=" + count
	}
	for _, c := range []struct{ flag, variables, want string }{
		{"auto", slurm("0", "0", "3", "1", "4"), "1/4"},
		{"auto", slurm("5", "1", "7", "2", "4"), "3/4"},
		{"auto", slurm("9", "9", "9", "1", "1"), "1/1"},
		{"auto", slurm("3", "1", "5", "1", "3"), "2/3"}, // --array=1,3,5
		{"auto", slurm("7", "3", "7", "1", "2"), "2/2"}, // --array=3,7
		{"auto", slurm("2", "1", "7", "1", "3"), "2/3"}, // --array=1,2,7
		{"auto", slurm("4", "0", "6", "2", "4"), "3/4"}, // --array=0,1,4-6:2
		{"auto", slurm("1", "0", "6", "2", "4"), "1/1"},
		{"auto", slurm("8", "1", "8", "1", "4"), "part: auto found gaps in the Slurm array (4 tasks from 1 to 8): want an evenly spaced array, such as --array=1-4, or i/n"},
		{"auto", slurm("9", "1", "4", "1", "4"), "part: auto cannot parse the environment variables of Slurm (SLURM_ARRAY_TASK_ID): want i/n"},
		{"auto", "SLURM_ARRAY_TASK_ID=2", "part: auto cannot parse the environment variables of Slurm (SLURM_ARRAY_TASK_ID): want i/n"},
		{"auto/5", "JOB_COMPLETION_INDEX=4", "5/5"},
		{"auto/4", "JOB_COMPLETION_INDEX=4", "part: auto found the invalid part 5/4 in the environment variables of Kubernetes (JOB_COMPLETION_INDEX): want i/n"},
		{"auto", "JOB_COMPLETION_INDEX=4", "part: auto found the job index in JOB_COMPLETION_INDEX, but no job count: want auto/n"},
		{"auto", "CI_NODE_INDEX=1 CI_NODE_TOTAL=3", "1/3"},
		{"auto", "CI_NODE_TOTAL=1", "part: auto found no job array in the environment: want i/n, or one of Slurm, Kubernetes, GitLab CI, CircleCI, Buildkite, Azure Pipelines, Bitbucket, Semaphore"},
		{"auto/2", "CI_NODE_INDEX=1 CI_NODE_TOTAL=3", "part: auto/2 conflicts with the job count from GitLab CI (CI_NODE_TOTAL=3): want auto"},
		{"auto", "CIRCLE_NODE_INDEX=0 CIRCLE_NODE_TOTAL=3", "1/3"},
		{"auto", "BUILDKITE_PARALLEL_JOB=2 BUILDKITE_PARALLEL_JOB_COUNT=3", "3/3"},
		{"auto", "SYSTEM_JOBPOSITIONINPHASE=3 SYSTEM_TOTALJOBSINPHASE=3", "3/3"},
		{"auto", "BITBUCKET_PARALLEL_STEP=0 BITBUCKET_PARALLEL_STEP_COUNT=3", "1/3"},
		{"auto", "SEMAPHORE_JOB_INDEX=1 SEMAPHORE_JOB_COUNT=3", "1/3"},
		{"auto", "CI_NODE_INDEX=1 CI_NODE_TOTAL=3 JOB_COMPLETION_INDEX=0", "part: auto found two job arrays, Kubernetes (JOB_COMPLETION_INDEX) and GitLab CI (CI_NODE_INDEX): want i/n"},
		{"2/3", "CI_NODE_INDEX=1 CI_NODE_TOTAL=9", "2/3"},
	} {
		variables := map[string]string{}
		for _, v := range strings.Fields(c.variables) {
			name, value, _ := strings.Cut(v, "=")
			variables[name] = value
		}
		var s partFlag
		if err := s.Set(c.flag); err != nil {
			t.Fatal(err)
		}
		got := ""
		if err := s.resolve(func(name string) string { return variables[name] }); err != nil {
			got = err.Error()
		} else {
			got = s.String()
		}
		if got != c.want {
			t.Errorf("%s with %s: %s, want %s", c.flag, c.variables, got, c.want)
		}
	}
}

// Under every array of indices below 11, either all tasks refuse or every run is executed. An
// evenly spaced array, or one of up to three tasks, executes each run once.
func TestEverySlurmArrayCoversTheSweep(t *testing.T) {
	const runs = 23
	for set := 1; set < 1<<11; set++ {
		var ids []int
		even := true
		for id := range 11 {
			if set&(1<<id) != 0 {
				ids = append(ids, id)
				even = even && (len(ids) < 3 || id-ids[len(ids)-2] == ids[1]-ids[0])
			}
		}
		refusals, executed := 0, make([]int, runs)
		for _, id := range ids {
			variables := map[string]int{"ID": id, "MIN": ids[0], "MAX": ids[len(ids)-1], "STEP": 1, "COUNT": len(ids)}
			s := partFlag{auto: true}
			if err := s.resolve(func(name string) string {
				if name, ok := strings.CutPrefix(name, "SLURM_ARRAY_TASK_"); ok {
					return strconv.Itoa(variables[name])
				}
				return ""
			}); err != nil {
				refusals++
				continue
			}
			for i := s.i - 1; i < runs; i += s.n {
				executed[i]++
			}
		}
		covered := refusals == 0 && slices.Min(executed) >= 1
		if exact := even || len(ids) <= 3; exact && (!covered || slices.Max(executed) > 1) || !covered && refusals < len(ids) {
			t.Fatalf("array %v: %d refusals, executions of each run: %v", ids, refusals, executed)
		}
	}
}

// TestJobArrayJoins: three tasks of a Slurm array and one without work make the whole.
func TestJobArrayJoins(t *testing.T) {
	t.Chdir(t.TempDir())
	args := []string{"run", "--protocol", "2pl", "--distribution", "uniform", "--seed", "1..3", "--format", "json", "--jobs", "1"}
	args = append(args, small...)
	whole, _, _ := command(sim.Run, "", args...)
	args = append(args, "--charts", "throughput", "--out", "kept")
	for _, id := range []string{"11", "12", "13", "14"} {
		for name, value := range map[string]string{"ID": id, "MIN": "11", "MAX": "14", "STEP": "1", "COUNT": "4"} { // order: each sets its own
			t.Setenv("SLURM_ARRAY_TASK_"+name, value)
		}
		out, errs, code := command(sim.Run, "", append(args, "--part", "auto")...)
		want, note := 1, ""
		if id == "14" {
			want, note = 0, "simulate: note: part 4/4 is empty: the sweep has only 3 runs\n"
		}
		if code != 0 || errs != note || strings.Count(out, `"digest"`) != want {
			t.Errorf("task %s: exit %d: %s%s", id, code, errs, out)
		}
	}
	if got, errs, code := command(unlucky, "", args...); code != 0 || errs != "" || got != whole {
		t.Errorf("exit %d: %s%s", code, errs, got)
	}
}

// TestStrangersAreRefused: a directory holds what one command asks for, by one build.
func TestStrangersAreRefused(t *testing.T) {
	t.Chdir(t.TempDir())
	run := func(more ...string) (string, int) {
		args := append([]string{"run", "--protocol", "2pl", "--distribution", "uniform", "--out", "kept", "--jobs", "1"}, small...)
		_, errs, code := command(sim.Run, "", append(args, more...)...)
		return errs, code
	}
	for _, c := range [][2]string{
		{"--seed=1,2"},
		{"--seed=1..3", "simulate: note: resuming kept: 2 of 3 runs stored, 1 remaining\n"},
		{"--seed=2", "simulate: note: kept contains 2 runs outside this sweep: its HTML report and CSV data were not updated\n"},
		{"--seed=1..3 --fsync=lognormal:500µs,0.3 --fsync=1ms", "simulate: note: resuming kept: 3 of 6 runs stored, 3 remaining\n"},
	} {
		if errs, code := run(strings.Fields(c[0])...); code != 0 || beforeListing(errs) != c[1] {
			t.Errorf("%s: exit %d: %s", c[0], code, errs)
		}
	}
	errs, code := run("--seed", "9")
	if code != exitBadInput || !strings.HasPrefix(errs, "simulate: out: kept contains 6 runs outside this sweep, such as 2pl-uniform-") {
		t.Errorf("exit %d: %s", code, errs)
	}
	files, err := filepath.Glob("kept/*" + store.RunSuffix)
	if err != nil || len(files) != 6 {
		t.Fatal(files, err)
	}
	text, err := os.ReadFile(files[5])
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(files[5], []byte(forged(string(text), `"build": "`, `"build": "an older `)), 0o600); err != nil {
		t.Fatal(err)
	}
	_, errs, code = command(nil, "", "compare", "kept", "kept")
	if code != exitBadInput || !strings.Contains(errs, "kept: contains runs from different builds, such as ") {
		t.Errorf("exit %d: %s", code, errs)
	}
}

// TestAbandonedFilesGo, and those that somebody still writes stay.
func TestAbandonedFilesGo(t *testing.T) {
	dir := t.TempDir()
	cmd, _, _ := start(t, "deaf", dir, "--protocol", "2pl", "--distribution", "uniform", "--history", "h")
	waitForFiles(t, dir, 1)
	atomicfile.RemoveAbandoned(dir)
	waitForFiles(t, dir, 1) // a file that was not locked yet is created again
	if parts, _ := filepath.Glob(filepath.Join(dir, "*.simulate-part")); len(parts) != 1 {
		t.Errorf("%d files while one is being written", len(parts))
	}
	if err := cmd.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	if err, ok := cmd.Wait().(*exec.ExitError); !ok {
		t.Fatal(err)
	}
	if n := len(contents(t, dir)); n != 1 {
		t.Errorf("%d files after a kill", n)
	}
	atomicfile.RemoveAbandoned(dir)
	if left := contents(t, dir); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
}

func TestFollowInAnEmptyPart(t *testing.T) {
	out, errs, code := command(sim.Run, "", "run", "--protocol", "2pl", "--distribution", "uniform", "--part", "2/2", "--out", t.TempDir(), "--follow", "worst")
	if code != 0 || out != "" || !strings.Contains(errs, "part 2/2 is empty") {
		t.Errorf("exit %d with %q and %q, want only a note", code, out, errs)
	}
}
