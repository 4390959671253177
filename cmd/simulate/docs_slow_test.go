//go:build slow

package main

import (
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/sim"
)

// TestPicturesAreFresh makes the pictures of the docs again, by the commands that stand
// there, and wants the same bytes. With -rewrite it puts in what they draw.
func TestPicturesAreFresh(t *testing.T) {
	const page = "../../docs/pictures.md"
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	commands := regexp.MustCompile(`(?m)^\$ simulate (.* --svg )docs/(\S+)$`).FindAllStringSubmatch(string(text), -1)
	if len(commands) < 2 {
		t.Fatalf("%s has %d commands that draw a picture of the docs, want 2", page, len(commands))
	}
	for _, c := range commands {
		committed, drawn := filepath.Join("../../docs", c[2]), filepath.Join(t.TempDir(), c[2])
		if _, errs, code := command(sim.Run, "", words(t, c[1]+drawn)...); code != 0 {
			t.Fatalf("simulate %s%s: exit %d: %s", c[1], c[2], code, errs)
		}
		got, err := os.ReadFile(drawn)
		if err != nil {
			t.Fatal(err)
		}
		if flag.Lookup("rewrite").Value.String() == "true" {
			if err := os.WriteFile(committed, got, 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if want, err := os.ReadFile(committed); err != nil || string(got) != string(want) {
			t.Errorf("docs/%s is not what its command draws (-rewrite puts that in): %v", c[2], err)
		}
		if !strings.Contains(string(text), "]("+c[2]+")") {
			t.Errorf("%s does not show %s", page, c[2])
		}
	}
}

// TestSweepsExamples runs each command of the page on sweeps that an output follows.
func TestSweepsExamples(t *testing.T) {
	text, err := os.ReadFile("../../docs/sweeps.md")
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(string(text), "\n")
	blocks := blocksOf(t, lines)
	shown := 0
	for i, b := range blocks[:len(blocks)-1] {
		line, ok := strings.CutPrefix(lines[b.from], "$ simulate ")
		if out := blocks[i+1]; ok && !out.console {
			shown++
			want := strings.Join(lines[out.from:out.to], "\n") + "\n"
			if got, errs, code := command(sim.Run, "", words(t, line)...); got != want || code != 0 {
				t.Errorf("simulate %s: exit %d: %sprinted:\n%s", line, code, errs, got)
			}
		}
	}
	if shown == 0 {
		t.Error("no example has an output")
	}
}

// TestReadmeShowsWhatIsPrinted does so for the README and for a page of the docs.
func TestReadmeShowsWhatIsPrinted(t *testing.T) {
	showsWhatIsPrinted(t, "README.md", 4)
	showsWhatIsPrinted(t, "docs/tour.md", 2)
	showsWhatIsPrinted(t, "docs/pictures.md", 1)
	showsWhatIsPrinted(t, "docs/results.md", 2)
}

// showsWhatIsPrinted runs each command of a page that an output
// follows, and wants each paragraph of that output letter by letter. With -rewrite
// it puts in what is printed from the same first line on, or from one that begins
// like it, as many lines. At least so many commands have one.
func showsWhatIsPrinted(t *testing.T, page string, least int) {
	path := "../../" + page
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	rewrite := flag.Lookup("rewrite").Value.String() == "true"
	lines := strings.Split(string(text), "\n")
	blocks := blocksOf(t, lines)
	shown := 0
	for i, b := range blocks[:len(blocks)-1] {
		out := blocks[i+1]
		if !b.console || out.console || strings.TrimSpace(strings.Join(lines[b.to+1:out.from-1], "")) != "" {
			continue
		}
		commands := strings.ReplaceAll(strings.Join(lines[b.from:b.to], "\n"), "\\\n", " ")
		all := strings.Split(strings.TrimSpace(commands), "\n")
		args, ok := strings.CutPrefix(strings.Replace(strings.TrimSpace(all[len(all)-1]), "$ go run ./cmd/simulate", "$ simulate", 1), "$ simulate")
		if !ok {
			continue
		}
		shown++
		line := words(t, args)
		if len(line) == 0 {
			line = []string{"run"} // the same, and not the arguments of this process
		}
		printed, errs, _ := command(sim.Run, "", line...)
		for _, p := range paragraphs(lines, out) {
			want := excerpt(lines[p.from:p.to], out.indent)
			switch {
			case strings.Contains(printed, want):
			case !rewrite:
				t.Errorf("%s:%d: simulate%s does not print this (-rewrite puts in what it prints):\n%s\nprinted:\n%s%s", page, p.from+1, args, want, printed, errs)
			case !replace(lines[p.from:p.to], out.indent, printed):
				t.Errorf("%s:%d: simulate%s prints no line that begins like this:\n%s\nprinted:\n%s%s", page, p.from+1, args, want, printed, errs)
			}
		}
	}
	if shown < least {
		t.Errorf("%s shows the output of %d commands, want at least %d", page, shown, least)
	}
	if rewrite {
		if err := os.WriteFile(path, []byte(strings.Join(lines, "\n")), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// paragraphs returns the parts of b between empty lines.
func paragraphs(lines []string, b readmeBlock) []readmeBlock {
	var out []readmeBlock
	from := b.from
	for i := b.from; i <= b.to; i++ {
		if i < b.to && strings.TrimSpace(lines[i]) != "" {
			continue
		}
		if i > from {
			out = append(out, readmeBlock{from: from, to: i, indent: b.indent})
		}
		from = i + 1
	}
	return out
}

// replace puts as many printed lines in the place of lines, from the first on that
// is theirs or, if none is, begins like it. It reports whether there is one.
func replace(lines []string, indent, printed string) bool {
	const alike = 20
	first := strings.TrimPrefix(lines[0], indent)
	all := strings.Split(printed, "\n")
	at := slices.Index(all, first)
	if at < 0 {
		at = slices.IndexFunc(all, func(l string) bool { return strings.HasPrefix(l, first[:min(alike, len(first))]) })
	}
	if at < 0 || at+len(lines) > len(all) {
		return false
	}
	for i := range lines {
		lines[i] = indent + all[at+i]
	}
	return true
}

// excerpt returns the lines as they were printed, without the README's indentation.
func excerpt(lines []string, indent string) string {
	var b strings.Builder
	for _, l := range lines {
		b.WriteString(strings.TrimPrefix(l, indent) + "\n")
	}
	return b.String()
}
