package testbed

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// No conversion reaches every macro, so this test compares the declarations with the source.
func TestConvertersDeclareTheMacrosThatTheyRead(t *testing.T) {
	var source string
	files, _ := filepath.Glob("*.go") // The pattern is valid.
	for _, file := range slices.DeleteFunc(files, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		source += string(text)
	}
	declared := strings.Fields(strings.Join([]string{sharedMacros, dbx1000Macros, denevaMacros, forkMacros}, " "))
	quoted := strings.Join(regexp.MustCompile(`".*"`).FindAllString(source, -1), " ")
	mentioned := regexp.MustCompile(`\w+`).FindAllString(quoted, -1)
	for _, name := range declared {
		if !slices.Contains(mentioned, name) {
			t.Errorf("%s is declared, but neither read nor noted", name)
		}
	}
	alwaysRead := strings.Fields(optionalMacros)
	for _, call := range regexp.MustCompile(`\b[dfh]\.\w+\("([A-Z][A-Z0-9_]+)"`).FindAllStringSubmatch(source, -1) {
		name := call[1]
		if !slices.Contains(declared, name) && !slices.Contains(alwaysRead, name) && assumedMacros[name] == "" && !harmlessMacro().MatchString(name) {
			t.Errorf("%s is read, but not declared: add it to the macros of its converter", name)
		}
	}
}
