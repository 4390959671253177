package main

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// TestHistoryFormatExample: the file in the description of the format is one, and the
// verdict beside it is what the command prints.
func TestHistoryFormatExample(t *testing.T) {
	text, err := os.ReadFile("../../docs/history-format.md")
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(string(text), "\n")
	blocks := blocksOf(t, lines)
	block := func(i int) string { return strings.Join(lines[blocks[i].from:blocks[i].to], "\n") + "\n" }
	out, errs, code := command(nil, block(0), "check", "-")
	if out != block(1) || errs != "" || code != exitFailed {
		t.Errorf("exit %d: %s printed:\n%s", code, errs, out)
	}
}

// readmeBlock is a fenced block of the README: lines[from:to] lie between fences,
// indented by indent.
type readmeBlock struct {
	console  bool
	from, to int
	indent   string
}

var fence = regexp.MustCompile("^( *)```([a-z]*)$")

func blocksOf(t *testing.T, lines []string) []readmeBlock {
	t.Helper()
	var blocks []readmeBlock
	for i := 0; i < len(lines); i++ {
		m := fence.FindStringSubmatch(lines[i])
		if m == nil {
			continue
		}
		b := readmeBlock{console: m[2] == "console", from: i + 1, indent: m[1]}
		for i++; i < len(lines) && lines[i] != b.indent+"```"; i++ {
		}
		if i == len(lines) {
			t.Fatalf("README.md:%d: the block has no end", b.from)
		}
		b.to = i
		blocks = append(blocks, b)
	}
	return blocks
}
