//go:build slow

package cli

import (
	"path/filepath"
	"strings"
	"testing"

	"interleave/sim"
)

func TestReleasedJSONFields(t *testing.T) {
	ran, fields := map[string]bool{}, map[string]bool{}
	collect := func(t *testing.T, args []string) {
		out, errs, _ := command(sim.Run, "", args...)
		if out == "" {
			t.Fatalf("%s: %s", args, errs)
		}
		for path, values := range jsonValues(t, out) { // order: into a map
			for _, v := range values {
				switch v.(type) {
				case float64:
					fields[args[0]+path+" number"] = true
				case string:
					fields[args[0]+path+" string"] = true
				case bool:
					fields[args[0]+path+" boolean"] = true
				}
			}
		}
	}
	eachRelease(t, "json-fields.txt", func(t *testing.T, path string) {
		var released []string
		for _, line := range splitLines(fileText(t, path)) {
			// Some fields appear only with a certain answer, which depends on the default costs and on the runs of the search.
			if strings.HasPrefix(line, "$ sensitivity") || strings.HasPrefix(line, "$ tune") {
				line += " --defaults " + filepath.Dir(path)
			}
			if args, ok := strings.CutPrefix(line, "$ "); !ok {
				released = append(released, line)
			} else if !ran[args] {
				ran[args] = true
				collect(t, words(t, args))
			}
		}
		for _, field := range released {
			if !fields[field] {
				t.Errorf("JSON field was removed or changed its type: %s", field)
			}
		}
	})
}
