//go:build slow && unix

package cli

import (
	"flag"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"interleave/internal/testutil/released"
)

// publishedRelease is the release whose README, manual and examples must keep working.
const publishedRelease = "0.12.0"

// A knownBreak is a command in the manual of publishedRelease that no longer works.
type knownBreak struct {
	page      string
	command   string // a part of the command
	changelog string // a part of its upgrade step in CHANGELOG.md
}

var knownBreaks []knownBreak

var allPages = flag.Bool("all-pages", false, "in TestPublishedRelease, also run the pages that have not changed")

// TestPublishedRelease does with this tree what the README, the manual and the examples of publishedRelease say.
func TestPublishedRelease(t *testing.T) {
	published := released.Sub(t, publishedRelease, "published")
	changed := changedExamples(t, published)

	t.Run("example module", func(t *testing.T) {
		// The Go code in the manual is quoted from this module.
		m := copyExampleModule(t, published)
		m.sh(t, "go mod tidy && "+buildModule, 0) // That is the upgrade step for a new dependency.
		m.sh(t, "./research run --spec spec.yaml"+shortRuns, 0, "checks passed")
		m.sh(t, "./research run --spec commit.yaml --clients 4"+shortRuns, 0, "checks passed")
		// This example is only compiled, because a release may change the results that it prints.
		m.write(t, "library/example_test.go", textIn(t, published, "example_test.go"))
		m.sh(t, "go list -export -test ./... >/dev/null", 0) // This compiles the tests without linking them.
		for _, dir := range changedPackages(changed) {       // TestExampleModule runs the tests of the others.
			m.sh(t, "go test -ldflags=-s "+dir, 0)
		}
	})

	installSimulate(t)
	pages, _ := fs.Glob(published, "docs/*/*.md")
	blocks := 0
	for _, page := range append(pages, "README.md") {
		examples := consoleExamples(textIn(t, published, page))
		blocks += len(examples)
		breaks := slices.DeleteFunc(slices.Clone(knownBreaks), func(b knownBreak) bool { return b.page != page })
		isCovered := !*allPages && isCurrent(page, examples, changed) // by the tests of the current manual
		if len(breaks) > 0 || len(examples) > 0 && !isCovered {
			t.Run(page, func(t *testing.T) { runPublishedPage(t, newWorkspace(t, published), examples, breaks) })
		}
	}
	if blocks < 30 {
		t.Errorf("found only %d console blocks", blocks)
	}

	changelog := oneLine(readPage(t, "CHANGELOG.md"))
	for _, b := range knownBreaks {
		if _, err := fs.Stat(published, b.page); err != nil || b.changelog == "" || !strings.Contains(changelog, b.changelog) {
			t.Errorf("%+v: want a page of %s, and words that CHANGELOG.md has", b, publishedRelease)
		}
	}
}

// runPublishedPage checks the exit codes of a page's commands. Each of the breaks must match a command that fails.
func runPublishedPage(t *testing.T, dir string, examples []consoleExample, breaks []knownBreak) {
	unused := slices.Clone(breaks)
	for line, err := range runShortened(t, dir, examples) { // order: each is checked alone
		matches := func(b knownBreak) bool { return strings.Contains(line, b.command) }
		unused = slices.DeleteFunc(unused, matches)
		if !slices.ContainsFunc(breaks, matches) {
			t.Errorf("%v\nIf users gain by this break, add it to knownBreaks and to CHANGELOG.md.", err)
		}
	}
	for _, b := range unused {
		t.Errorf("no command with %q fails: remove it from knownBreaks", b.command)
	}
}

// runShortened checks only the exit codes of a page's commands, with shortened runs where possible. It returns the
// error of each command line that fails.
func runShortened(t *testing.T, dir string, examples []consoleExample) map[string]error {
	failed := map[string]error{}
	for _, e := range examples {
		for _, line := range e.lines(t) {
			if _, err := runLine(t, dir, "brief", line); err == nil {
				continue
			}
			// A search may find no answer in shortened runs.
			if _, err := runLine(t, dir, "shared", line); err != nil {
				failed[line] = err
			}
		}
	}
	return failed
}

// isCurrent reports whether the checkout's page begins with the same commands, and none of them names a changed input.
func isCurrent(page string, examples []consoleExample, changedInputs []string) bool {
	text, _ := os.ReadFile(filepath.Join(checkout, page)) // A page that was removed has no commands.
	current := consoleExamples(string(text))
	for i, e := range examples {
		// A change in a subdirectory of examples counts for all of it, because its programs import each other.
		isNamed := func(input string) bool {
			return strings.Contains(e.commands, strings.Join(strings.Split(input, "/")[:2], "/"))
		}
		if i >= len(current) || e.commands != current[i].commands || slices.ContainsFunc(changedInputs, isNamed) {
			return false
		}
	}
	return true
}

// changedPackages returns the directories of the example module that have one of the changed Go files.
func changedPackages(changed []string) (dirs []string) {
	for _, name := range changed {
		if file, ok := strings.CutPrefix(name, exampleModule+"/"); ok && path.Ext(file) == ".go" {
			dirs = append(dirs, "./"+path.Dir(file))
		}
	}
	return slices.Compact(dirs)
}

// changedExamples returns the files below the directory examples that the checkout has changed or removed.
func changedExamples(t *testing.T, published fs.FS) (changed []string) {
	err := fs.WalkDir(published, "examples", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		if current, err := os.ReadFile(filepath.Join(checkout, name)); err != nil || string(current) != textIn(t, published, name) {
			changed = append(changed, name)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return changed
}

func textIn(t *testing.T, tree fs.FS, name string) string {
	t.Helper()
	text, err := fs.ReadFile(tree, name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
