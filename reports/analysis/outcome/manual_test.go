package outcome

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestManualListsTheOutcomesByTheirSeriousness(t *testing.T) {
	page, err := os.ReadFile("../../../docs/concepts/results.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), "## Outcomes")
	section, _, _ = strings.Cut(section, "\n#")
	var listed, want []string
	for _, firstCell := range regexp.MustCompile("(?m)^\\| `(.*?)` \\|").FindAllStringSubmatch(section, -1) {
		listed = append(listed, strings.Split(firstCell[1], "`, `")...)
	}
	for i := range names {
		want = append(want, Outcome(1<<i).Kind())
	}
	if want = slices.Compact(want); !slices.Equal(listed, want) {
		t.Errorf("the table has %q, want %q", listed, want)
	}
}
