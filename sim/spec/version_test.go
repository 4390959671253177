package spec

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/semver"
	"interleave/internal/base/settingtable"
	"interleave/internal/testutil/released"
)

func printedByRelease(t testing.TB, release string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/printed/" + release + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// Each file is the output of that release's --print-spec. If a new default fails this test,
// record the old one in releases; do not regenerate the file.
func TestPrintedSpecKeepsItsDefaults(t *testing.T) {
	listed := regexp.MustCompile(`(?m)^#(  )?[\w.-]+: [^#\n]+`)
	isRule := regexp.MustCompile(`^# *(stopping-rule|collapse-guard|calvin.commit):`).MatchString
	for _, r := range releases {
		release := r.version
		text := printedByRelease(t, release)
		want := slices.DeleteFunc(listed.FindAllString(text, -1), func(line string) bool {
			isLength := strings.HasPrefix(line, "#requests:") || strings.HasPrefix(line, "#warmup:")
			return isRule(line) || isLength && release == "0.1.0"
		})
		if len(want) < 30 {
			t.Fatalf("%s lists only %d defaults", release, len(want))
		}
		text = strings.ReplaceAll(text[strings.Index(text, "\n"):], "\n", "\r\n") // edited on Windows
		for range 2 {
			s := New()
			if err := s.Load("s.yaml", []byte(text)); err != nil || s.Get("version") != release {
				t.Fatalf("%s is read as %s: %v", release, s.Get("version"), err)
			}
			if semver.Compare(release, "0.9.0") < 0 {
				text = s.YAML()
			} else { // Since that release, --print-spec writes 10us for 10µs.
				text = s.ASCIIYAML()
			}
			got := listed.FindAllString(text, -1)
			for _, line := range want {
				if !slices.Contains(got, strings.Replace(line, "#machines:", "#nodes:", 1)) {
					t.Errorf("%s: no longer %s", release, line)
				}
			}
			if noted := len(s.Notes()) > 0; noted != DefaultsChangedSince(release) {
				t.Errorf("%s: notes %q", release, s.Notes())
			}
		}
	}
}

func TestDefaultsThatWereNotPrinted(t *testing.T) {
	for text, want := range map[string]string{
		"version: 0.1\nmpl: 4":                   "read=0.5 update=0.5 rmw= mpl-keep=true cpu-check=0s extend=both",
		"version: 0.1.0\nrmw: 0.2\nkeys: 100000": "read= update= keys=100000",
		"version: 0.1.0\nworkload: queue":        "requests=120 warmup=0s",
		"version: v0.2.1\nmix: a":                "distribution=scrambled-zipfian theta=0.99 cpu-check=3µs extend=both",
		"version: 0.2.0\nextend: none":           "extend=none",
		"mix: a\n#keys: 10000":                   "distribution=ycsb-zipfian keys=100000 extend=both",
		unversionedHeader + "\nversion: 0.3.0\n": "extend=both",
	} {
		r := loaded(t, text)
		for pair := range strings.FieldsSeq(want) {
			if name, value, _ := strings.Cut(pair, "="); r.Get(name) != value {
				t.Errorf("%q: %s=%s, want %s", text, name, r.Get(name), value)
			}
		}
	}
}

func TestSpecOfALaterRelease(t *testing.T) {
	err := New().Load("s.yaml", []byte("new-setting: 1\nversion: 0.30.0"))
	if err == nil || !strings.Contains(err.Error(), `the defaults of "0.30.0" are unknown`) {
		t.Error(err)
	}
}

func TestBareCRInStoredSQL(t *testing.T) {
	r := loaded(t, "sql-files: \"==== a.sql\\nselect 1;\r\\n\"\nsql: a.sql")
	if got := r.Get("sql-files"); got != "==== a.sql\nselect 1;\r\n" {
		t.Errorf("%q", got)
	}
}

func TestOlderSQLKeepsItsClock(t *testing.T) {
	const sql = "sql-files: \"==== a.sql\\nselect now();\"\nsql: a.sql\n"
	var stored Run
	if err := stored.UnmarshalJSON([]byte(`{"workload": "sql", "sql-files": "==== a.sql\nselect now();"}`)); err != nil {
		t.Fatal(err)
	}
	old, current := loaded(t, sql+"version: 0.2.0"), loaded(t, sql)
	for _, c := range [][2]string{{stored.Get("start-time"), "2000"}, {old.Get("start-time"), "2000"}, {current.Get("start-time"), "2027"}} {
		if !strings.HasPrefix(c[0], c[1]) {
			t.Errorf("start-time %q: want the year %s", c[0], c[1])
		}
	}
}

// The counts are those of each release's own --protocol all.
func TestVersionPinsAll(t *testing.T) {
	for release, want := range map[string]int{"0.1.0": 22, "0.2.0": 25, "0.3.0": 25, "0.4.0": 35, "0.5.0": 38, "0.6.0": 38, "0.7.0": 38, "0.8.0": 38, "0.9.0": 38, "0.10.0": 38, "0.11.0": 38, "0.12.0": 40, currentRelease(): len(protocolNames())} {
		file, flags := New(), New()
		if err := file.Load("s.yaml", []byte("protocol: all\nversion: "+release)); err != nil {
			t.Fatal(err)
		}
		firstRun(t, flags, "protocol=ALL version="+release)
		for _, s := range []*Spec{file, flags} {
			if got := strings.Split(s.Get("protocol"), ","); len(got) != want {
				t.Errorf("%s: all is %d protocols, want %d: %v", release, len(got), want, got)
			}
		}
	}
	if r := loaded(t, "version: 0.3.0\nprotocol: spanner"); r.Protocol != "spanner" {
		t.Errorf("a protocol that is named became %s", r.Protocol)
	}
}

// The changelog advises former defaults as flags, so each is accepted even where it has no effect.
func TestFormerDefaultsAreAccepted(t *testing.T) {
	for _, d := range changedSince(releases[0].version) {
		if settingtable.IsRetired(d.setting) {
			continue
		}
		flags := []string{d.setting + "=" + d.value}
		_, short, isParam := strings.Cut(d.setting, ".")
		if isParam {
			flags = []string{"param=" + flags[0], "param=" + short + "=" + d.value}
		}
		for _, flag := range flags {
			for _, others := range []string{"seed=1", "replication=none", "distribution=uniform", "protocol=etcd", "rate=100"} {
				if strings.HasPrefix(flag, others) { // A list cannot repeat a value.
					continue
				}
				s, runs := convert(t, "seed: 1", others, flag)
				f, _ := fieldNamed(d.setting)
				// Without a protocol's name, queue also selects the granting policy of 2pl.
				reaches2PL := anyRun(runs, func(r *Run) bool { return r.Param["2pl.queue"] != "" })
				unused := isParam && !reaches2PL || !isParam && d.value != f.Default && !anyRun(runs, func(r *Run) bool { return f.usedIn(r) || isFixed(r, f.Name) })
				if unused && !strings.Contains(strings.Join(s.Notes(), "\n"), "a former default, has no effect") {
					t.Errorf("%s %s: notes %q", others, flag, s.Notes())
				}
			}
		}
	}
	if _, runs := convert(t, "clients: 400\nthink: 1ms", "shorten=false"); runs[0].Think.IsZero() {
		t.Error("a former default without effect has overridden the spec file")
	}
}

func TestEveryReleaseHasAnArchive(t *testing.T) {
	archived := released.Versions(t)
	for _, r := range releases[:len(releases)-1] { // The last one may be unreleased.
		if !slices.Contains(archived, r.version) {
			t.Errorf("release %s has no archive: run scripts/record-release", r.version)
		}
	}
}

// In YAML, 0.10 is the number 0.1, and as text it begins with 0.1 and sorts before 0.9.
func TestVersionsAreReadByTheirNumbers(t *testing.T) {
	actual := releases
	t.Cleanup(func() { releases = actual })
	releases = append(slices.Clone(actual), release{version: "1.0.0"}, release{version: "1.10.0"})
	for text, want := range map[string]string{ // order: each is checked alone
		"0.1": "0.1.0", "0.9": "0.9.0", "0.10": "0.10.0", "v0.10.1": "0.10.0", "1.0": "1.0.0", "1.10": "1.10.0",
	} {
		s := New()
		if err := s.Load("s.yaml", []byte("version: "+text)); err != nil || s.given.version() != want {
			t.Errorf("%s: got %s and error %v, want %s", text, s.given.version(), err, want)
		}
	}
}

// A run with the former default keeps the identity under which it was stored.
func TestServerDefaultsOfEarlierReleases(t *testing.T) {
	for protocol, param := range map[string]string{"innodb": "innodb.innodb_snapshot_isolation", "sqlite": "sqlite.foreign_keys"} {
		former, current := loaded(t, "version: 0.12.0\nprotocol: "+protocol), loaded(t, "protocol: "+protocol)
		if former.Param[param] != "true" || current.Param[param] != "" {
			t.Errorf("%s is %q in 0.12.0, and %q now", param, former.Param[param], current.Param[param])
		}
		if strings.Contains(former.Identity(), param) || !strings.Contains(current.Identity(), param+"=false") {
			t.Errorf("the identity was %q, and is now %q", former.Identity(), current.Identity())
		}
	}
}
