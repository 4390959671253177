package spec

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

var typedValues = []struct{ name, typed, want string }{
	{"protocol", "2PL, OCC", "2pl,occ"},
	{"protocol", "“2pl–nowait”", "2pl-nowait"},
	{"check", "TRUE,no", "true,false"},
	{"requests", "10k,1e3,1.5M,2_000", "10000,1000,1500000,2000"},
	{"keys", "1k..3k:1k", "1000,2000,3000"},
	{"seed", "1.8446744073709551615e19", "18446744073709551615"},
	{"loss", "1e−3, 7%", "0.001,0.07"},
	{"backoff", "2 MS,1min", "2ms,1m"},
	{"think", "Exp: 2 ms", "exp:2ms"},
	{"bandwidth", "1.25GB/s", "1250MB"},
	{"classes", "‘a:1;b:1’", "a:1;b:1"},
	{"param", "2PL.Victim = youngest,OLDEST", "2pl.victim=youngest\n2pl.victim=oldest"},
	{"param", "postgres.default_transaction_isolation=REPEATABLE-READ", "postgres.default_transaction_isolation=repeatable read"},
	{"workload-param", "warehouses=1..2", "warehouses=1\nwarehouses=2"},
	{"workload-param", "op-think=uniform:1ms,2ms", "op-think=uniform:1ms,2ms"},
	{"workload-param", "transactions=payment=1,delivery=1", "transactions=payment=1,delivery=1"},
	{"crash", "n1@1s+2s,n2@3s", "n1@1s+2s,n2@3s"},
	{"mpl", "4,8,unlimited", "4,8,0"},
	{"workload-param", "hot-ops=50%,90%", "hot-ops=0.5\nhot-ops=0.9"},
	// A word stands only for the value that it is printed for.
	{"clients", "unlimited", ""},
	{"retry-buffer", "unlimited", ""},
	{"mpl", "unlimited..4", ""},
	{"mpl", "0,unlimited", ""},
	// These are ambiguous or invalid: two or two thousand, a fraction, milli or million, and bits.
	{"requests", "2.000", ""},
	{"requests", "1.2345k", ""},
	{"rate", "1m", ""},
	{"backoff", "1ms 2ms", ""}, // a list, not 3ms
	{"think", "1s 500ms", ""},
	{"bandwidth", "1Gb", ""},
	{"theta", "0..1:1e-999999999", ""},
	{"param", "2pl.victim=oldest,nobody", ""},
}

func TestTypedValues(t *testing.T) {
	for _, c := range typedValues {
		s := New()
		if err := s.Set(c.name, c.typed); (err != nil) != (c.want == "") || err == nil && s.Get(c.name) != c.want {
			t.Errorf("%s %s: %q, %v, want %q", c.name, c.typed, s.Get(c.name), err, c.want)
		}
	}
}

// A lock timeout of 0 is no timeout under 2pl, but an immediate one under 2pl-timeout.
func TestUnlimitedDependsOnTheProtocol(t *testing.T) {
	for protocols, allowed := range map[string]bool{"2pl": true, "occ,2pl": true, "2pl-timeout": false, "2pl-timeout,2pl": false} {
		s := New()
		if err := s.Load("s.yaml", []byte("param: {lock-timeout: '1ms,unlimited'}\ndistribution: uniform\nprotocol: "+protocols)); err != nil {
			t.Fatal(err)
		}
		runs, err := s.Expand()
		if (err == nil) != allowed || allowed && runs[len(runs)-1].Param["2pl.lock-timeout"] != "0s" {
			t.Errorf("%s: %q, %v", protocols, s.Get("param"), err)
		}
	}
}

func TestAmbiguousCommas(t *testing.T) {
	for text, want := range map[string]string{
		"rate: 1,000":                           "(1 and 0), not as 1000;",
		"rate: 500,1,000":                       "not as 500,1000;",
		"rate: [500, 1,000]":                    "not as 1000;",
		"rate: 2,500":                           "not as 2500 or 2.500;",
		"rate: 1,500,2,000":                     "not as 1500,2000;",
		"rate: 12,5":                            "not as 12.5;",
		"requests: 2,500":                       "(2 and 500), not as 2500;",
		"requests: 2,5k":                        "not as 2.5k;",
		"theta: 0,8":                            "(0 and 8), not as 0.8;",
		"theta: 0,8, 1,2":                       "not as 0.8, 1.2;",
		"theta: 0,5,0,9":                        "did you mean 0.5,0.9?",
		"keys: 1,000,000":                       "did you mean 1000000?",
		"backoff: 0,5ms":                        "not as 0.5ms;",
		"workload-param:\n  value-bytes: 1,024": "not as 1024;",
		"rate: 1.500":                           "1.500 is read as a decimal number, not as 1500",
		"rate: [500, 2.000]":                    "not as 2000",
		"rate: 1.5":                             "",
		"theta: 1.200":                          "",
		"seed: 1...5":                           "not a valid range",
		"keys: &a 50":                           "anchors, aliases and tags are not supported",
		"requests: 2, 500":                      "",
		"requests: [2, 500]":                    "",
		"clients: 128,256":                      "",
		"clients: [256,128]":                    "",
		"clients: 1,128":                        "",
		"clients: 1,100":                        "",
		"clients: 24,192":                       "",
		"clients: 8,100,200":                    "",
		"rate: 100,200":                         "",
		"rate: 0,500":                           "",
		"rate: 2,4":                             "",
		"read: 0,1":                             "",
		"read: 0,50%":                           "",
		"keys: 65,536":                          "not as 65536;",
		"requests: 25,600":                      "not as 25600;",
		"rate: 2,310/s":                         "want 2310",
		"keys: 12,500":                          "not as 12500;",
		"requests: 1,2k":                        "not as 1.2k;",
		"clients: 8,16":                         "",
		"rate: 100,200,400":                     "",
		"rate: 500,1000":                        "",
		"theta: 0,0.8":                          "",
		"clients: []":                           "empty list",
	} {
		s := New()
		err := s.Load("s.yaml", []byte(text))
		wantDiagnostic(t, text, s, err, want)
	}
}

// wantDiagnostic checks that the error, or else the notes, contain want. An empty want allows neither.
func wantDiagnostic(t *testing.T, text string, s *Spec, err error, want string) {
	t.Helper()
	got := strings.Join(s.Notes(), "\n")
	if err != nil {
		got = err.Error()
	}
	if !strings.Contains(got, want) || want == "" && got != "" {
		t.Errorf("%s: %q, want %q", text, got, want)
	}
}

func TestDistributionsInAList(t *testing.T) {
	for list, want := range map[string]string{
		"[empirical:1ms,3ms]":                   "empirical:1ms,3ms",
		"[empirical:1ms,3ms, 5ms]":              "empirical:1ms,3ms | 5ms",
		"[lognormal:500µs,0.3,uniform:1ms,2ms]": "lognormal:500µs,0.3 | uniform:1ms,2ms",
		"[exp:1ms,3ms]":                         "exp:1ms | 3ms",
	} {
		s := New()
		err := s.Load("s.yaml", []byte("think: "+list))
		if got := strings.Join(s.Texts("think"), " | "); err != nil || got != want {
			t.Errorf("%s: %q, %v, want %q", list, got, err, want)
		}
	}
}

func TestUnintendedSweeps(t *testing.T) {
	for text, want := range map[string]string{
		"classes:\n- a:1:ops=2\n- b:1:ops=4":    "join them with semicolons",
		"classes:\n- a:1:ops=2\n- a:1:ops=4":    "",
		"classes:\n- a:1;b:1\n- b:1":            "",
		"workload-param:\n  value-bytes: 1,000": "to 1048576 (1,000 is read as 2 values (1 and 0), not as 1000)",
	} {
		s := New()
		if err := s.Load("s.yaml", []byte(text)); err != nil {
			t.Fatal(err)
		}
		_, err := s.Expand()
		wantDiagnostic(t, text, s, err, want)
	}
}

func TestWindowsPathInSpec(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "w"), []byte("recordcount=50"), 0o600); err != nil {
		t.Fatal(err)
	}
	s := New()
	if err := s.Load(filepath.Join(dir, "specs", "s.yaml"), []byte(`ycsb-file: ..\w`)); err != nil || s.Get("keys") != "50" {
		t.Errorf("keys %s, %v", s.Get("keys"), err)
	}
}

func TestPathRelativeToSpec(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(t.TempDir())
	for i, folder := range []string{dir, "."} {
		keys := fmt.Sprint(50 + i)
		if err := os.WriteFile(filepath.Join(folder, "w"), []byte("threadcount=1\nrecordcount="+keys), 0o600); err != nil {
			t.Fatal(err)
		}
		s := New()
		if err := s.Load(filepath.Join(dir, "s.yaml"), []byte("ycsb-file: w")); err != nil || s.Get("keys") != keys || len(s.Notes()) != i {
			t.Errorf("in %s: keys %s, %v, %q", folder, s.Get("keys"), err, s.Notes())
		}
	}
}

func TestSavedSpecWithLargeSQL(t *testing.T) {
	sql := strings.Repeat("-- \"é\" \\ \t\r\n", MaxSpecBytes/10)
	s := New()
	if err := s.Load("s.yaml", []byte("sql-files: "+yamlScalar(sql, KindText)+" # c\nseed: 7")); err != nil || s.Get("sql-files") != sql || s.Get("seed") != "7" {
		t.Errorf("%d of %d bytes, seed %s, %v", len(s.Get("sql-files")), len(sql), s.Get("seed"), err)
	}
}

// FuzzSpec covers the spec file and the value of every setting: numbers, ranges, distributions,
// classes and crash plans. A spec that expands must survive printing and reloading.
func FuzzSpec(f *testing.F) {
	for _, c := range typedValues {
		f.Add(c.name + ": " + c.typed)
	}
	f.Add("version: 0.1\nclasses: a:1:ops=2-4,read=1\nfsync: [\"empirical:1ms*2,3ms\", \"lognormal:1ms,2\"]")
	f.Add("workload: tpcc\nworkload-param:\n  transactions: payment=1\n  warehouses: [1,2]\nshards: 1,2\ntogether: [shards, warehouses]")
	f.Fuzz(func(t *testing.T, text string) {
		s := New()
		s.Files = fstest.MapFS{}
		if strings.Contains(strings.ToLower(text), "file") || s.Load("s.yaml", []byte(text)) != nil {
			return
		}
		combinations := 1.0
		for _, g := range s.given {
			combinations *= float64(len(g.values))
		}
		if combinations > 8 {
			return
		}
		runs, err := s.Expand()
		if err != nil {
			return
		}
		if sweep, _ := newSweep(s.given, 0); sweep.minRuns() > len(runs) {
			t.Fatalf("%d runs, fewer than the lower bound", len(runs))
		}
		if again := loaded(t, s.YAML()); again.Identity() != runs[0].Identity() {
			t.Fatalf("%s is reloaded as %s", runs[0].Identity(), again.Identity())
		}
	})
}

// An error explains how an ambiguous parameter was parsed only if that parameter is among its causes.
func TestErrorsExplainAmbiguousParameters(t *testing.T) {
	for settings, want := range map[string]bool{
		"protocol=2pl param=escalate-after=2,500 duration=50ms":             false,
		"protocol=aria,2pl param=escalate-after=2,500 clients=1..20":        true, // too many runs
		"distribution=hotspot workload-param=hot-data=0,2":                  true, // the distribution's bounds
		"workload-param=delete=1,5":                                         true, // parsed by the workload
		"workload-param=scan-length-min=1,500":                              true, // a conflict with scan-length-max
		"workload-param=scan-length-min=1,500 workload-param=nonexistent=1": false,
	} { // order: each is checked alone
		s := New()
		s.MaxRuns = 50
		if err := setAll(s, settings, fromCaller); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Expand(); err == nil || strings.Contains(err.Error(), "is read as") != want {
			t.Errorf("%s: got the error %v, want an explanation: %t", settings, err, want)
		}
	}
}
