package spec

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

// Only default lengths are shortened, and every form of a run preserves whether they are.
func TestShortestLength(t *testing.T) {
	const full = "3.2s 16000"
	for settings, want := range map[string]string{
		"clients=400": "100ms 8000", "clients=64": "100ms 2000", "clients=24": "100ms 2000", "clients=10000": "100ms 100000",
		"clients=400 requests=500": "100ms 500", "clients=400 requests=16000": "100ms 16000", "clients=400 requests=9000 extend=both": "100ms 9000",
		"clients=400 shorten=false": full, "clients=400 version=0.5.0": "100ms 8000",
		"clients=400 warmup=3.2s": full, "clients=400 warmup=3.2s extend=both": full, "clients=400 requests=16000 extend=both": full,
		"clients=400 warmup=1s extend=both": "1s 16000", "clients=400 extend=none": full, "clients=400 crash=n1@5s": full,
		"clients=400 think=1s": full, "clients=400 duration=20s": "3.2s 0",
	} {
		run, forms := formsOf(t, settings)
		for from, r := range forms {
			if warmup, requests := shortestLength(&r); fmt.Sprint(warmup, requests) != want || r.Identity() != run.Identity() {
				t.Errorf("%s, from %s: %s has the minimums %v and %d, want %s", settings, from, r.Identity(), warmup, requests, want)
			}
		}
	}
}

func TestStoredRunsOfEarlierReleasesWereNotShortened(t *testing.T) {
	former := firstRun(t, New(), "clients=400 version=0.5.0 shorten=false starvation-rule=late")
	if strings.Contains(former.Identity(), shortenName) {
		t.Errorf("a stored run is renamed: %s", former.Identity())
	}
	text, _ := json.Marshal(former)
	stored, err := StoredRun([]byte(strings.Replace(string(text), `"shorten":false,`, "", 1)), "0.5.0")
	if err != nil || stored.Shorten || stored.Identity() != former.Identity() {
		t.Errorf("the stored run is %s (%v), want %s", stored.Identity(), err, former.Identity())
	}
}

func TestPeakKeepsShorten(t *testing.T) {
	for settings, want := range map[string]string{"clients=peak": "100ms", "clients=peak shorten=false": "3.2s"} {
		peak := firstRun(t, New(), settings)
		at := AtLoad(&peak, 400)
		if warmup, _ := shortestLength(&at); warmup.String() != want {
			t.Errorf("%s: the shortest warm-up is %v, want %s", settings, warmup, want)
		}
	}
}
