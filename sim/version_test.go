package sim

import (
	"os"
	"strings"
	"testing"
)

// CITATION.cff and CHANGELOG.md must have the current version.
func TestVersionIsTheSameEverywhere(t *testing.T) {
	for file, line := range map[string]string{"../CITATION.cff": "version: " + Version, "../CHANGELOG.md": "## " + Version} {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(string(text), "\n"+line+"\n") {
			t.Errorf("%s lacks the line %q", file, line)
		}
	}
}
