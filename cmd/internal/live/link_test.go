package live

import (
	"slices"
	"strings"
	"testing"

	"interleave/cmd/internal/weblink"
	"interleave/sim/spec"
)

func TestLinkKeepsTheRunsOfItsSpec(t *testing.T) {
	for _, text := range []string{
		"version: 0.1.0", "version: 0.1.0\ncpu-check: 3us", "version: 0.2.0\nmix: a,d", "mix: a\ndistribution: uniform,zipfian",
		`fault: [none, "loss=5%:n1+n2/nodes@1s+1s,clock-jump=-1ms:n3@2s"]`, "fault: pause:n1@1s\nrequests: 2000\nlease: 100ms",
	} {
		s := spec.New()
		if err := s.Load("s.yaml", []byte(text)); err != nil {
			t.Fatal(err)
		}
		link, err := ParseLink(LinkTo(s).Ran(nil).String())
		if err != nil {
			t.Fatal(err)
		}
		linked, err := link.Spec()
		if err != nil || len(commands(s)) == 0 || !slices.Equal(commands(linked), commands(s)) {
			t.Errorf("%q: %s has other runs: %v", text, link, err)
		}
	}
}

func TestLinkNamesItsView(t *testing.T) {
	for address, want := range map[string]string{ // order: each is tried alone
		"#view=watch":                     weblink.DefaultWatch,
		"#view=watch&protocol=occ&tour=2": "protocol=occ",
		"#protocol=occ&prediction=1&start=protocol=to%26mpl&selected=1,7,30&paused=0.5":                      "protocol=occ",
		"#command=run&protocol=occ&shown=protocol=to&page=2&cursor=3&listed=to,occ&varied=mpl&variables=all": "protocol=occ",
		"#view=cluster&protocol=occ&at=1s&event=12":                                                          "protocol=occ",
		"#view=experiment&protocol=occ":                                                                      "protocol=occ",
	} {
		if l, err := ParseLink(address); err != nil || l.String() != want {
			t.Errorf("%s is read as %s (%v), want %s", address, l, err, want)
		}
	}
}

func FuzzParseLink(f *testing.F) {
	f.Add("#protocol=2pl,occ&param=victim=oldest&version=0.2.0&digest=00")
	f.Add("protocol=to&amp;clients=8&goal=throughput%3E=400,starved_count=0&fixed=clients&fixed=theta=1&free=mpl&defaults=0.1")
	f.Fuzz(func(t *testing.T, address string) {
		l, err := ParseLink(address)
		if err != nil {
			return
		}
		if s, err := l.Spec(); err == nil && (l.Judge(s, nil) == nil) != (l.Goal == "") {
			t.Fatalf("%+v: goal and exercise disagree", l)
		}
	})
}

func TestLinkWithRemovedSettingsOpens(t *testing.T) {
	link, err := ParseLink("#protocol=calvin&logic=client&distribution=moving-hotspot&hot-set=per-client&stopping-rule=v1&param=commit=two-phase&version=0.11.0")
	if err != nil {
		t.Fatal(err)
	}
	s, runs, err := link.Open()
	if err != nil {
		t.Fatal(err)
	}
	if notes := s.Notes(); len(runs) != 1 || runs[0].Commit != "two-phase" || len(notes) != 1 || !strings.HasSuffix(notes[0], "hot-set=per-client stopping-rule=v1") {
		t.Errorf("%d runs such as %s, and the notes %q", len(runs), runs[0].Command(), notes)
	}
	if got, want := LinkTo(s).String(), "protocol=calvin&distribution=moving-hotspot&logic=client&commit=two-phase&defaults=0.11.0"; got != want {
		t.Errorf("the new link is %s, want %s", got, want)
	}
}
