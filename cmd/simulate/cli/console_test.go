//go:build slow || long

package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// longGuides show the results of simulations that take a minute or two in all.
var longGuides = []string{"docs/guides/course.md", "docs/guides/overload.md", "docs/guides/starvation.md"}

// hasExperiments reports whether a page derives published figures, or needs long simulations.
func hasExperiments(page, text string) bool {
	return slices.Contains(galleryPages, page) || slices.Contains(longGuides, page) ||
		strings.HasPrefix(page, "docs/evidence/") || strings.Contains(text, "  # slow\n")
}

// runPages runs either the pages with experiments or the others.
func runPages(t *testing.T, experiments bool) {
	installSimulate(t)
	gallery := copyGallery(t)
	total := 0
	for _, page := range manualPages(t) {
		text := readPage(t, page)
		examples := consoleExamples(text)
		if len(examples) == 0 {
			continue
		}
		total += len(examples)
		if hasExperiments(page, text) != experiments {
			continue
		}
		if copies, ok := gallery[page]; ok {
			examples = append(examples, copies)
		}
		t.Run(strings.TrimPrefix(page, "docs/"), func(t *testing.T) {
			t.Parallel()
			runPage(t, page, text, examples)
		})
	}
	if total < 30 {
		t.Errorf("found only %d console blocks", total)
	}
}

// installSimulate makes the test binary the command simulate of the shell.
func installSimulate(t *testing.T) {
	exe, err := os.Executable()
	bin := t.TempDir()
	if err := errors.Join(err, os.Symlink(exe, filepath.Join(bin, "simulate"))); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	t.Setenv("COLUMNS", "80")
}

var galleryPages = []string{"docs/guides/experiments.md", "docs/guides/paper.md"}

// galleryFigures maps each picture of galleryPages to the file that its command writes.
var galleryFigures = map[string]string{
	"gallery-map.svg":         "map/figures/map.svg",
	"gallery-warehouses.svg":  "warehouses/figures/throughput.svg",
	"gallery-distributed.svg": "distributed/figures/throughput.svg",
	"gallery-mix.svg":         "mix/figures/throughput.svg",
	"gallery-epoch.svg":       "epoch/figures/throughput.svg",
	"gallery-scale-out.svg":   "scale-out/figures/throughput.svg",
	"gallery-ablation.svg":    "ablation/figures/throughput.svg",
	"gallery-speed-up.svg":    "speed-up/figures/throughput-zipfian-keys.svg",
	"gallery-cdf.svg":         "cdf/figures/latency-cdf.svg",
	"gallery-panels.svg":      "panels/figures/throughput-zipfian-keys.svg",
	"gallery-phases.svg":      "sale/figures/over-time-phases.svg",
}

// copyGallery returns a block for each of galleryPages that copies its figures to docs/images, where runPage compares them
// with the committed pictures. Since the block names the figures' directories, their runs are not shortened.
func copyGallery(t *testing.T) map[string]consoleExample {
	t.Helper()
	blocks, shown := map[string]consoleExample{}, 0
	for _, page := range galleryPages {
		var commands strings.Builder
		for _, m := range regexp.MustCompile(`\]\(\.\./images/([^)]+)\)`).FindAllStringSubmatch(readPage(t, page), -1) {
			figure, ok := galleryFigures[m[1]]
			if !ok {
				t.Fatalf("%s shows %s, which is not in galleryFigures", page, m[1])
			}
			fmt.Fprintf(&commands, "$ cp %s docs/images/%s\n", figure, m[1])
			shown++
		}
		blocks[page] = consoleExample{commands: commands.String()}
	}
	if shown != len(galleryFigures) {
		t.Errorf("%v have %d pictures, but galleryFigures has %d", galleryPages, shown, len(galleryFigures))
	}
	return blocks
}

// newWorkspace returns a directory for the commands of a page, with the examples of the tree that has the page.
func newWorkspace(t *testing.T, tree fs.FS) string {
	dir := t.TempDir()
	examples, err := fs.Sub(tree, "examples")
	if err := errors.Join(err, os.CopyFS(dir+"/examples", examples), os.MkdirAll(dir+"/docs/images", 0o700)); err != nil {
		t.Fatal(err)
	}
	return dir
}

// runPage checks the exit codes of a page's commands, the output that it shows, and its pictures.
func runPage(t *testing.T, page, text string, examples []consoleExample) {
	dir := newWorkspace(t, os.DirFS(checkout))
	var updated strings.Builder
	copied := 0
	for _, e := range examples {
		engine, printed := e.engine(examples), ""
		for _, line := range e.lines(t) {
			var err error
			if printed, err = runLine(t, dir, engine, line); err != nil {
				t.Error(err)
			}
		}
		if e.to > 0 {
			updated.WriteString(text[copied:e.from] + refreshExcerpt(t, text[e.from:e.to], printed))
			copied = e.to
		}
	}
	expectPage(t, page, updated.String()+text[copied:])
	pictures, _ := filepath.Glob(dir + "/docs/images/[^.]*") // The hidden file has their checksums.
	for _, path := range pictures {
		drawn, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		expectPage(t, "docs/images/"+filepath.Base(path), string(drawn))
	}
}

// consoleExample is a console block. The output shown for it, if any, is page[from:to].
type consoleExample struct {
	commands string
	from, to int
}

func consoleExamples(text string) []consoleExample {
	var all []consoleExample
	blocks := codeBlock.FindAllStringSubmatchIndex(text, -1)
	for i, b := range blocks {
		if text[b[2]:b[3]] != "console" {
			continue
		}
		e := consoleExample{commands: text[b[4]:b[5]]}
		if i+1 < len(blocks) {
			if next := blocks[i+1]; next[2] == next[3] && strings.TrimSpace(text[b[1]:next[0]]) == "" {
				e.from, e.to = next[4], next[5]
			}
		}
		all = append(all, e)
	}
	return all
}

var (
	shellPrompt  = regexp.MustCompile(`(?m)^ *\$ `)
	exitComment  = regexp.MustCompile(`# exit (\d+)`)
	writtenFiles = regexp.MustCompile(` (?:>|--out|--history) +([\w./-]+)`)
)

// checked reports whether the page depends on the results, so that runs cannot be shortened.
func (e consoleExample) checked() bool {
	return e.to > 0 || exitComment.MatchString(e.commands) || strings.Contains(e.commands, " docs/")
}

// engine returns the engine that shortens the runs, unless e or a block that shares a file with it needs whole ones.
func (e consoleExample) engine(page []consoleExample) string {
	sharesFile := func(o consoleExample) bool { return o.checked() && (e.feeds(o) || o.feeds(e)) }
	if e.checked() || slices.ContainsFunc(page, sharesFile) {
		return "shared"
	}
	return "brief"
}

// feeds reports whether e writes a file that other names.
func (e consoleExample) feeds(other consoleExample) bool {
	return slices.ContainsFunc(writtenFiles.FindAllStringSubmatch(e.commands, -1), func(m []string) bool {
		return strings.Contains(other.commands, " "+m[1])
	})
}

// lines returns the commands without their prompts.
func (e consoleExample) lines(t *testing.T) []string {
	t.Helper()
	commands := shellPrompt.Split(e.commands, -1)
	if commands[0] != "" {
		t.Fatalf("console block without a $ prompt:\n%s", e.commands)
	}
	return commands[1:]
}

// runLine returns the output of a command, and an error if its exit code is not the one that the page states.
func runLine(t *testing.T, dir, engine, line string) (string, error) {
	t.Helper()
	want := 0
	if m := exitComment.FindStringSubmatch(line); m != nil {
		want, _ = strconv.Atoi(m[1])
	}
	cmd := exec.Command("bash", "-o", "pipefail", "-c", strings.Replace(line, "go run ./cmd/simulate", "simulate", 1))
	cmd.Dir, cmd.Env = dir, append(os.Environ(), engineVariable+"="+engine)
	out, err := cmd.CombinedOutput()
	t.Logf("%.1f CPU s: %s", (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds(), line)
	if cmd.ProcessState.ExitCode() != want {
		return string(out), fmt.Errorf("$ %s%v, want exit status %d\n%s", line, err, want, out)
	}
	return string(out), nil
}

// refreshExcerpt replaces each outdated paragraph of shown with the printed lines from its first
// line to the end of the paragraph. An empty excerpt becomes the whole output.
func refreshExcerpt(t *testing.T, shown, printed string) string {
	t.Helper()
	if shown == "" {
		return printed
	}
	const matched = 12 // bytes that identify a first line which has changed
	printed = "\n" + printed + "\n"
	paragraphs := strings.Split(strings.TrimSuffix(shown, "\n"), "\n\n")
	for i, p := range paragraphs {
		if strings.Contains(printed, "\n"+p+"\n") {
			continue
		}
		first, _, _ := strings.Cut(p, "\n")
		at := strings.Index(printed, "\n"+first+"\n")
		if at < 0 {
			at = strings.Index(printed, "\n"+first[:min(matched, len(first))])
		}
		if at < 0 {
			t.Errorf("the page shows\n%s\nbut the command prints%s", p, printed)
			continue
		}
		paragraphs[i], _, _ = strings.Cut(printed[at+1:], "\n\n")
	}
	return strings.Join(paragraphs, "\n\n") + "\n"
}
