package interleave

import (
	"os"
	"path"
	"regexp"
	"strings"
	"testing"
)

func readPage(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestContributingListsScriptsAndTools(t *testing.T) {
	_, section, _ := strings.Cut(readPage(t, "CONTRIBUTING.md"), "## Scripts and tools")
	section, _, _ = strings.Cut(section, "\n## ")
	for dir, prefix := range map[string]string{"scripts": "(scripts/)?", "tools": "tools/"} {
		entries, err := os.ReadDir(dir)
		if err != nil {
			t.Fatal(err)
		}
		for _, entry := range entries {
			name := entry.Name()
			if name == "go.mod" || name == "go.sum" || name[0] == '.' {
				continue
			}
			if !regexp.MustCompile("`" + prefix + regexp.QuoteMeta(name) + "/?`").MatchString(section) {
				t.Errorf("the table of scripts and tools in CONTRIBUTING.md lacks %s", path.Join(dir, name))
			}
		}
	}
}

func TestInstructionsForMaintainersNameExistingFiles(t *testing.T) {
	file := regexp.MustCompile("[` ]((?:cmd|course|docs|experiments|internal|nodes|reports|scripts|sim|tools|txnproto|workloads)/[\\w./-]*\\w)")
	for _, page := range []string{"CONTRIBUTING.md", "ARCHITECTURE.md", "internal/base/settingtable/settingtable.go", "reports/result/metrics.go"} {
		matches := file.FindAllStringSubmatch(readPage(t, page), -1)
		if matches == nil {
			t.Errorf("%s names no files", page)
		}
		for _, match := range matches {
			if _, err := os.Stat(match[1]); err != nil {
				t.Errorf("%s: %v", page, err)
			}
		}
	}
}
