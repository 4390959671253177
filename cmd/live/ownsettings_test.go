package live

import (
	"slices"
	"testing"
)

func TestRunsNameTheirOwnSettings(t *testing.T) {
	const brief = "&distribution=uniform&replication=quorum&clients=1&per-client=1"
	for link, want := range map[string][]string{
		"protocol=2pl,calvin":               {"2pl", "calvin (stored procedures)"},
		"protocol=calvin&logic=client,node": {"calvin, logic client", "calvin, logic node"},
	} {
		var names []string
		for _, r := range compare(t, &Page{}, link+brief).Runs {
			names = append(names, r.Name)
		}
		if !slices.Equal(names, want) {
			t.Errorf("%s: runs %q, want %q", link, names, want)
		}
	}
	notes := compare(t, &Page{}, "protocol=2pl,foundationdb"+brief).Runs[1].Notes
	if want := "foundationdb runs with log-writes async, write-path buffered"; !slices.Contains(notes, want) {
		t.Errorf("notes %q, want %q", notes, want)
	}
}
