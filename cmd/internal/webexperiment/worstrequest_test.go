package webexperiment

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/reports/render/plot"
)

func TestStarvedShareLeadsToItsWorstRequest(t *testing.T) {
	const link = "protocol=occ&classes=short:3:ops%3D1%3Blong:1:ops%3D20&distribution=uniform&keys=500&clients=1,12&replication=none" +
		"&requests=200&warmup=0s&starvation-after=60ms"
	_, _, last := run(t, link)
	p := last.View.Pages[0]
	shares := p.Charts[slices.Index(plot.Main, plot.Starvation)].Lines[0]
	if shares[0].Worst != nil || shares[1].Worst == nil || p.Charts[0].Lines[0][1].Worst != nil {
		t.Fatalf("want a request only for the starved share of 12 clients, got %+v", shares)
	}
	want := inPool(t, link)[1].StarvedBy[0]
	unlisted := *shares[1].Worst
	unlisted.Request = 0
	for _, v := range []victim{*shares[1].Worst, unlisted} {
		got, err := describeVictim(t.Context(), v, nil)
		if err != nil {
			t.Fatal(err)
		}
		title := fmt.Sprintf("Request %d of client %d, class long, with seed 1", want.Request, want.Client)
		if got.Title != title || len(got.Attempts) != want.Attempts {
			t.Errorf("got %q with %d attempts, want %+v", got.Title, len(got.Attempts), want)
		}
	}
	if details := fmt.Sprint(p.Sections[len(p.Sections)-1]); strings.Contains(details, "--follow") {
		t.Errorf("the details have commands: %s", details)
	}
}
