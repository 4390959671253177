//go:build slow || long

package cli

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// TestDocumentedCommands runs the console blocks of the manual, and checks their exit codes, the
// output shown below them and the pictures they write to docs/images. See CONTRIBUTING.md.
// The pages with experiments are left to TestDocumentedExperiments.
func TestDocumentedCommands(t *testing.T) { runPages(t, false) }

// hasExperiments reports whether a page derives published figures, or has a command that it marks as slow.
func hasExperiments(page, text string) bool {
	return slices.Contains(galleryPages, page) || strings.HasPrefix(page, "docs/evidence/") || strings.Contains(text, "  # slow\n")
}

// runPages runs either the pages with experiments or the others.
func runPages(t *testing.T, experiments bool) {
	exe, err := os.Executable()
	bin := t.TempDir()
	if err := errors.Join(err, os.Symlink(exe, filepath.Join(bin, "simulate"))); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	t.Setenv("COLUMNS", "80")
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
		t.Run(strings.TrimPrefix(page, "docs/"), func(t *testing.T) { runPage(t, page, text, examples) })
	}
	if total < 30 {
		t.Errorf("found only %d console blocks", total)
	}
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

func runPage(t *testing.T, page, text string, examples []consoleExample) {
	dir := t.TempDir()
	if err := errors.Join(os.CopyFS(dir+"/examples", os.DirFS(checkout+"/examples")), os.MkdirAll(dir+"/docs/images", 0o700)); err != nil {
		t.Fatal(err)
	}
	var updated strings.Builder
	copied := 0
	for _, e := range examples {
		engine := "brief"
		if e.checked() || slices.ContainsFunc(examples, func(o consoleExample) bool { return o.checked() && (e.feeds(o) || o.feeds(e)) }) {
			engine = "shared"
		}
		printed := e.run(t, dir, engine)
		if e.to > 0 {
			updated.WriteString(text[copied:e.from] + refreshExcerpt(t, text[e.from:e.to], printed))
			copied = e.to
		}
	}
	expectPage(t, page, updated.String()+text[copied:])
	pictures, _ := filepath.Glob(dir + "/docs/images/*")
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

// feeds reports whether e writes a file that other names.
func (e consoleExample) feeds(other consoleExample) bool {
	return slices.ContainsFunc(writtenFiles.FindAllStringSubmatch(e.commands, -1), func(m []string) bool {
		return strings.Contains(other.commands, " "+m[1])
	})
}

// run returns the output of the last command.
func (e consoleExample) run(t *testing.T, dir, engine string) string {
	t.Helper()
	commands := shellPrompt.Split(e.commands, -1)
	if commands[0] != "" {
		t.Fatalf("console block without a $ prompt:\n%s", e.commands)
	}
	var out []byte
	for _, line := range commands[1:] {
		want := 0
		if m := exitComment.FindStringSubmatch(line); m != nil {
			want, _ = strconv.Atoi(m[1])
		}
		cmd := exec.Command("bash", "-o", "pipefail", "-c", strings.Replace(line, "go run ./cmd/simulate", "simulate", 1))
		cmd.Dir, cmd.Env = dir, append(os.Environ(), engineVariable+"="+engine)
		var err error
		if out, err = cmd.CombinedOutput(); cmd.ProcessState.ExitCode() != want {
			t.Errorf("$ %s%v, want exit status %d\n%s", line, err, want, out)
		}
		t.Logf("%.0f CPU s: %s", (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds(), line)
	}
	return string(out)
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
