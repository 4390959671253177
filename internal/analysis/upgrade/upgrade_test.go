package upgrade

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/internal/base/semver"
	"interleave/reports/result"
)

func decode(t *testing.T, text string) *result.Result {
	t.Helper()
	r := &result.Result{}
	if err := json.Unmarshal([]byte(text), r); err != nil {
		t.Fatal(err)
	}
	return r
}

func encode(t *testing.T, r *result.Result) string {
	t.Helper()
	text, err := json.MarshalIndent(r, "", " ")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestChangesAreInOrderOfRelease(t *testing.T) {
	for i, c := range changes {
		if !semver.IsValid(c.release) || i > 0 && changes[i-1].isAfter(c.release) {
			t.Errorf("row %d: release %q is malformed or out of order", i, c.release)
		}
	}
}

func TestResult(t *testing.T) {
	const (
		old = `"command":"simulate run --machines 4 --seed 2","resources":{"stations":[{"name":"n1 disk"},{"name":"oracle","utilisation":0.5}]}}`
		now = `"command":"simulate run --nodes 4 --seed 2","resources":{"stations":[{"name":"n1 disk","kind":"log-disk"},
			{"name":"oracle","kind":"oracle","utilisation":0.5,"service":true}]}}`
	)
	for _, c := range []struct{ stored, want string }{
		{`{` + old, `{"version":"0.1.0",` + now},
		{`{"version":"0.4.2",` + old, `{"version":"0.4.2",` + now},
		{`{"version":"0.5.0",` + old, `{"version":"0.5.0",` + old},
		{`{"version":"devel",` + old, `{"version":"devel",` + old},
		{`{"version":"1.0.0",` + old, `{"version":"1.0.0",` + old},
		{`{"version":"0.10.0",` + old, `{"version":"0.10.0",` + old},
	} {
		stored, want := decode(t, c.stored), encode(t, decode(t, c.want))
		once := Result(stored)
		for _, got := range []*result.Result{once, Result(once), Results([]*result.Result{stored})[0]} {
			if diff := cmp.Diff(want, encode(t, got)); diff != "" {
				t.Errorf("%s: (-want +got)\n%s", c.stored, diff)
			}
		}
		if encode(t, stored) != encode(t, decode(t, c.stored)) {
			t.Errorf("%s: the stored result was modified", c.stored)
		}
	}
}

func TestComparable(t *testing.T) {
	const scans = `{"name":"CPU time for scans"}`
	stations := func(list string) string { return `"resources":{"stations":[` + list + `]}` }
	for _, c := range []struct {
		version, stored, repeated string
		equal                     bool
		redefinedIn               []string
	}{
		{"0.4.0", `"committed":1`, `"committed":1,"costs":[{"bound":1}],"execution":{"commit":"none"}`, true, nil},
		{"0.4.0", `"committed":1`, `"committed":2`, false, nil},
		{"0.5.0", `"costs":[{"bound":1}]`, `"costs":[{"bound":2}]`, false, nil},
		{"0.6.0", `"availability":{}`, `"availability":{"recovered_ns":[5]}`, true, nil},
		{"0.7.0", `"availability":{"recovered_ns":[4]}`, `"availability":{"recovered_ns":[5]}`, false, nil},
		{"0.4.0", `"zones":{}`, `"zones":{"placement":[{"name":"s1"}]}`, true, nil},
		{"0.4.0", `"zones":{}`, `"zones":{"cross_zone_bytes":1}`, false, nil},
		{"0.4.0", `"checks":[{"status":"failed"}]`, `"checks":[{"status":"failed","verdict":"law"}]`, true, nil},
		{"0.5.0", `"checks":[{"verdict":"cost"}]`, `"checks":[{"verdict":"law"}]`, false, nil},
		{"0.2.0", `"starved":0.5,"classes":[{"starved":1}]`, `"starvation":{},"classes":[{"starvation":{"unfinished":1}}]`, true, []string{"0.3"}},
		{"0.3.0", `"starved":0.5`, `"starved":0.25`, false, nil},
		{"0.3.0", `"availability":{"unavailable_ns":1}`, `"availability":{"unavailable_ns":2}`, true, []string{"0.4"}},
		{"0.4.0", `"availability":{"unavailable_ns":1}`, `"availability":{"unavailable_ns":2}`, false, nil},
		{"0.4.0", `"zones":{"clients":[{"starvation":{}}]}`, `"zones":{"clients":[{"starvation":{"unfinished":1}}]}`, true, nil},
		{"0.5.0", `"starvation":{}`, `"starvation":{"unfinished":1}`, false, nil},
		{"0.4.0", `"starvation":{}`, `"committed":0`, false, nil},
		{"0.4.0", `"zones":{}`, `"committed":0`, false, nil},
		{"0.5.0", stations(`{"name":"a"},{"name":"b"}`), stations(`{"name":"a"},{"kind":"stage"},{"name":"b","use":{}},{"kind":"stage"}`), true, nil},
		{"0.5.0", stations(``), stations(`{"name":"a"},{"kind":"stage"}`), false, nil},
		{"0.6.0", stations(`{"kind":"stage"}`), stations(`{"kind":"stage"}`), true, nil},
		{"0.6.0", stations(`{"use":{}}`), stations(`{"use":{"messages":1}}`), false, nil},
		{"0.6.0", `"costs":[{}]`, `"costs":[{},` + scans + `]`, true, nil},
		{"0.6.0", `"costs":[{}]`, `"costs":[` + scans + `,{}]`, true, nil},
		{"0.6.0", `"costs":[{}]`, `"costs":[{},{},` + scans + `]`, false, nil},
		{"0.7.0", `"costs":[` + scans + `]`, `"costs":[` + scans + `]`, true, nil},
	} {
		of := func(fields string) *result.Result { return decode(t, `{"version":"`+c.version+`",`+fields+`}`) }
		stored, repeated := of(c.stored), of(c.repeated)
		got, redefinitions, err := Comparable(stored, repeated)
		if err != nil {
			t.Fatal(err)
		}
		var releases []string
		for _, r := range redefinitions {
			releases = append(releases, r.Release)
		}
		if equal := encode(t, got) == encode(t, repeated); equal != c.equal || !slices.Equal(releases, c.redefinedIn) {
			t.Errorf("%+v: equal is %v, redefined in %v", c, equal, releases)
		}
		if encode(t, stored) != encode(t, of(c.stored)) || encode(t, repeated) != encode(t, of(c.repeated)) {
			t.Errorf("%+v: an argument was modified", c)
		}
	}
}

func TestIntervalCorrected(t *testing.T) {
	if !IntervalCorrected("starved", false, "0.4.0") || IntervalCorrected("starved", false, "0.5.0") || IntervalCorrected("throughput", false, "0.4.0") ||
		!IntervalCorrected("starved", true, "0.7.0") || IntervalCorrected("starved", true, "0.8.0") {
		t.Error("want a correction only for starved, and only after 0.4.0")
	}
}

func TestRedefinedBreakdownInEveryKindOfClass(t *testing.T) {
	for version, want := range map[string]bool{"0.6.0": true, "0.7.0": false} {
		with := func(b result.Breakdown) *result.Result {
			classes := []result.Class{{Breakdown: b}}
			return &result.Result{
				Version: version, Breakdown: b, Classes: classes, ClientGroups: []result.ClientGroup{{Class: classes[0]}},
				Zones: &result.Zones{Clients: classes, Locality: classes},
			}
		}
		repeated := with(result.Breakdown{1, 2})
		got, redefinitions, err := Comparable(with(result.Breakdown{3}), repeated)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(encode(t, repeated), encode(t, got)); (diff == "") != want || (redefinitions != nil) != want {
			t.Errorf("%s: redefined %v, want equal results: %v\n%s", version, redefinitions, want, diff)
		}
	}
}

func TestOnlyARaisedThresholdExcusesOtherStarvation(t *testing.T) {
	run := func(threshold int64, starved uint64) *result.Result {
		return &result.Result{Version: "0.6.0", StarvedCount: starved, Starvation: &result.Starvation{Threshold: &result.Threshold{AfterNS: threshold}}}
	}
	for threshold, want := range map[int64]uint64{100: 7, 101: 0} {
		if r, _, err := Comparable(run(100, 7), run(threshold, 0)); err != nil || r.StarvedCount != want {
			t.Errorf("threshold %d: want %d starved, got %+v, %v", threshold, want, r, err)
		}
	}
}

func TestEarlierShortRunHasNoStarvedShare(t *testing.T) {
	s := &result.Starvation{Threshold: &result.Threshold{AfterNS: 90}}
	stored := &result.Result{
		Version: "0.6.0", WindowNS: 30, OldestNS: 30, Unfinished: 1, Starvation: s,
		Classes: []result.Class{{Name: "all", Unfinished: 1, Starvation: s}},
	}
	if share, defined := Result(stored).Measure("all", "starved"); defined {
		t.Errorf("the starved share is %v, want it undefined", share)
	}
}
