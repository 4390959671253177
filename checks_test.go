//go:build unix

package interleave

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"
)

// A scriptTree has the real scripts, but steps and a fingerprint of the test's own.
type scriptTree struct {
	t   *testing.T
	dir string
}

const (
	currentFingerprint = "scripts/fingerprint/testdata/current.txt"
	checkedFingerprint = "scripts/fingerprint/testdata/checked.txt"
	fakeSteps          = `
ci_steps='first waiting last'
evidence_steps=long
all_steps="$ci_steps long"
background_steps=waiting
step_first() { test ! -e break-first; echo 3 0 1 >>"$CHECK_TOTALS"; }
step_waiting() { test ! -e break-waiting; echo waited; }
step_last() { echo 4 0 0 >>"$CHECK_TOTALS"; }
step_long() { if [[ -e skip ]]; then skip no emulator; fi; if [[ -e edit ]]; then echo 'to 1 2' >>` + currentFingerprint + `; fi; }
`
)

func newScriptTree(t *testing.T) scriptTree {
	for _, program := range []string{"bash", "git", "go"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skipf("%s is not installed", program)
		}
	}
	tree := scriptTree{t, t.TempDir()}
	for _, name := range []string{".ci/run", "scripts/check-all", "scripts/release", "scripts/lib.sh", "scripts/runner.sh", "scripts/fingerprint/evidence.sh"} {
		tree.write(name, readPage(t, name))
	}
	tree.write("scripts/steps.sh", fakeSteps)
	tree.write(currentFingerprint, "2pl, failure aa bb\nocc          cc dd\n")
	tree.write(checkedFingerprint, "2pl, failure aa bb\nocc          cc dd\n")
	return tree
}

func (tree scriptTree) write(name, text string) {
	name = filepath.Join(tree.dir, name)
	if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o700), os.WriteFile(name, []byte(text), 0o700)); err != nil {
		tree.t.Fatal(err)
	}
}

// want runs a command line, and checks its exit code and that its output matches pattern.
func (tree scriptTree) want(line string, code int, pattern string) {
	tree.t.Helper()
	cmd := exec.Command("bash", "-c", "unset GIT_DIR GIT_WORK_TREE GIT_INDEX_FILE; "+line)
	cmd.Dir = tree.dir
	out, _ := cmd.CombinedOutput()
	if cmd.ProcessState.ExitCode() != code || !regexp.MustCompile("(?s)"+pattern).Match(out) {
		tree.t.Errorf("%s: %v, want exit status %d and output that matches %s:\n%s", line, cmd.ProcessState, code, pattern, out)
	}
}

func TestFailedStepHidesNoOther(t *testing.T) {
	tree := newScriptTree(t)
	tree.want("bash .ci/run", 0, `waited\n.*in all +\d+ s\n7 passed, 0 failed, 1 skipped\n$`)
	tree.write("break-first", "")
	tree.write("break-waiting", "")
	tree.want("bash .ci/run", 1, `first +FAILED.*waiting +FAILED.*last +ok.*\.ci/run first waiting\n4 passed, 2 failed\n$`)
	tree.want("bash .ci/run last last", 0, `^== last\n== summary\nlast +ok.*\n4 passed, 0 failed\n$`)
	tree.want("bash .ci/run waiting", 1, `0 passed, 1 failed\n$`)
	tree.want("bash .ci/run last lats", 2, `^\.ci/run: step "lats" is not allowed: want one of first, waiting, last, long\n$`)
}

func TestOnlyAWholePassingRunRenewsTheEvidence(t *testing.T) {
	const stale = `The evidence is stale.*Runs that differ: 1, including "2pl, failure"`
	tree := newScriptTree(t)
	tree.write(currentFingerprint, "2pl, failure aa ee\nocc          cc dd\n")
	tree.want("bash .ci/run", 0, stale)
	tree.want("bash scripts/check-all long", 0, stale)
	tree.want("touch break-first; bash scripts/check-all", 1, stale)
	tree.want("rm break-first; touch skip; bash scripts/check-all", 1, "long has skipped a check.*"+stale)

	tree.want("bash scripts/release linux", 2, `platform "linux" is not allowed`)
	// Without changes that git can see, the release gets as far as the evidence.
	tree.want("rm skip; git init -q; echo '*' >.git/info/exclude; bash scripts/release", 1, stale+`.*FAILED at step "current evidence"`)

	tree.want("bash scripts/check-all", 0, `Recorded the fingerprint.*in all +\d+ s\n7 passed`)
	tree.want("cmp "+currentFingerprint+" "+checkedFingerprint, 0, "^$")
	tree.want("touch edit; bash scripts/check-all", 1, "has changed during the checks.*== summary")
	tree.want("bash .ci/run", 0, `Runs that differ: 1, including "to"`)
}
