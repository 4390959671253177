package live

import (
	"slices"
	"strings"
	"testing"
	"time"
)

func TestTimelinesScaleToLatency(t *testing.T) {
	c := compare(t, &Page{}, "protocol=occ&distribution=uniform&replication=quorum&clients=1&requests=100&network=lan,10ms")
	// A transaction takes about 4 ms on the LAN, and more than 16 round trips of 20 ms on the slow network.
	if lan, slow := time.Duration(c.Runs[0].SpanNS), time.Duration(c.Runs[1].SpanNS); lan != 200*time.Millisecond || slow != 20*time.Second {
		t.Errorf("the spans are %v and %v, want 200ms and 20s", lan, slow)
	}
}

func TestSharedNoteAppearsOnce(t *testing.T) {
	c := compare(t, &Page{}, "protocol=2pl,to,occ&distribution=uniform&replication=none&warmup=0s&duration=1us")
	if notes := slices.DeleteFunc(c.Notes, func(n string) bool { return !strings.Contains(n, "No request finished") }); len(notes) != 1 {
		t.Errorf("got %q, want one note", notes)
	}
}

func TestWhichLinksNeedAChart(t *testing.T) {
	for link, want := range map[string]bool{ // order: each is tried alone
		"protocol=2pl,occ":                           false,
		"protocol=2pl&fsync=uniform:1ms,3ms":         false,
		"protocol=2pl&clients=4,8&goal=throughput>1": false,
		"protocol=2pl&clients=4,8&point=1":           false,
		"protocol=2pl&clients=4,8":                   true,
		"protocol=2pl&fsync=1ms,3ms":                 true,
		"protocol=2pl&seed=1..3":                     true,
	} {
		if l, err := ParseLink(link); err != nil || l.needsChart() != want {
			t.Errorf("%s: want %v; %v", link, want, err)
		}
	}
}
