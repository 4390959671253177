package workloads

import (
	"bytes"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

func TestYCSBFiles(t *testing.T) {
	for _, c := range []struct {
		path string
		want YCSBFile
	}{
		{"testdata/workload-a.properties", YCSBFile{
			Params: map[string]string{
				"ops": "1", "keys": "1000", "update": "0.5", "insert": "0", "scan": "0", "rmw": "0",
				"distribution": "ycsb-zipfian", "scan-length-max": "1000", "value-bytes": "1000",
			},
			Requests: 5000,
			Notes: []Note{
				{0, "threadcount is not set: --clients applies, whereas YCSB defaults to 1 thread"},
				{6, "readallfields has no effect: reads return the whole row"},
			},
		}},
		{"testdata/scans.properties", YCSBFile{
			Params: map[string]string{
				"ops": "1", "keys": "200000", "update": "0", "insert": "0.05", "scan": "0.95", "rmw": "0",
				"distribution": "hotspot", "hot-data": "0.1", "hot-ops": "0.75",
				"scan-length-max": "100", "scan-lengths": "zipfian", "value-bytes": "1000",
			},
			Requests: 1000, Clients: 16, Rate: 500,
			Notes: []Note{
				{5, "target sets an open-loop arrival rate; YCSB throttles a closed loop"},
				{8, "inserts are appended, as with insertorder=ordered: they conflict with scans less often than YCSB's hashed inserts"},
				{16, "maxscanlength is also set on line 15; the last value is used"},
				{20, "insertorder has no effect: new keys follow the existing ones, and --placement spreads them over the shards"},
				{21, "measurementtype has no effect: the simulator collects its own metrics"},
			},
		}},
	} {
		got, err := LoadYCSB(c.path)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(c.want, *got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", c.path, diff)
		}
		mustNew(t, "ycsb", got.Params, 4)
	}
}

func TestYCSBFileIsBounded(t *testing.T) {
	file := filepath.Join(t.TempDir(), "long")
	if err := os.WriteFile(file, bytes.Repeat([]byte("#"), 2*maxYCSBBytes), 0o600); err != nil {
		t.Fatal(err)
	}
	want := file + ": larger than the limit of 1 MiB"
	if _, err := LoadYCSB(file); err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}

func TestYCSBDefaults(t *testing.T) {
	got, err := ParseYCSB("empty", "")
	if err != nil {
		t.Fatal(err)
	}
	w := mustNew(t, "ycsb", got.Params, 1).(*ycsb)
	if s := w.mix.classes[0].shares.String(); s != "read=0.95,update=0.05" {
		t.Errorf("the shares are %s", s)
	}
	if len(got.Notes) != 3 || !strings.Contains(got.Notes[0].Text, "no properties") {
		t.Errorf("notes %v, want those on the empty file and the missing recordcount and threadcount", got.Notes)
	}
	// Proportions are a weight.
	got, err = ParseYCSB("weights", "recordcount=10\nreadproportion=30\nupdateproportion=10\nscanproportion=10\n")
	if err != nil {
		t.Fatal(err)
	}
	w = mustNew(t, "ycsb", got.Params, 1).(*ycsb)
	if s := w.mix.classes[0].shares.String(); s != "read=0.6,update=0.2,scan=0.2" {
		t.Errorf("the shares are %s", s)
	}
}

func TestYCSBFileErrors(t *testing.T) {
	for text, want := range map[string]string{
		"recordcount=10\nrecordcuont=5": `f:2: unknown property "recordcuont" with value "5"`,
		"deleteproportion=0.2":          `use --workload-param delete=SHARE`,
		"multigetbatchproportion=0.2":   `want a proportion for read,`,
		"updateproprtion=0":             `did you mean "updateproportion"`,
		"zipfianconst=1.2":              `use --theta`,
		"dotransactions=false":          `the load phase is not simulated`,
		"db.url=x":                      `f: no workload properties found`,
		"{recordcount: 1}":              `f:1: "{recordcount" is not a property name`,
		"a=1\x00":                       `has a NUL byte`,
		"# CR line ends\rrecordcount=x": `f:2: recordcount is "x"`,
		"fieldlengthdistribution=uniform\nminfieldlength=101": `f:2: minfieldlength is "101": want an integer up to fieldlength`,
		"recordcount=many":                          `f:1: recordcount is "many": want an integer from 1`,
		"recordcount=0":                             `f:1: recordcount is "0"`,
		"\n\nreadproportion=-1":                     `f:3: readproportion is "-1": want a weight from 0`,
		"readproportion=0\nupdateproportion=0":      `f:2: all proportions are 0`,
		"requestdistribution=pareto":                `f:1: requestdistribution is "pareto": want uniform, zipfian,`,
		"workload=site.ycsb.workloads.RestWorkload": `f:1: workload is "site.ycsb.workloads.RestWorkload": want`,
		"fieldlengthdistribution=histogram":         `want constant`,
		"fieldcount=2000\nfieldlength=1000":         `f:2: fieldcount times fieldlength is 2000000`,
		"hotspotdatafraction=0":                     `f:1: hotspotdatafraction is "0": want a number in (0, 1]`,
		"exponential.percentile=100":                `want a number in (0, 100)`,
		"insertstart=5":                             `f:1: insertstart is "5"`,
		"recordcount=10\ninsertcount=5":             `f:2: insertcount is "5"`,
		"scanlengthdistribution=pareto":             `want uniform or zipfian`,
		"#c\n=5":                                    `f:2: "=5": want NAME=VALUE`,
		"a=\\u12":                                   `f:1: "\\u12": \u must be followed by four hexadecimal digits`,
		"targe = 1 \\\n  2\ntarget=-1":              `f:1: unknown property "targe" with value "1 2"`,
	} {
		if _, err := ParseYCSB("f", text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: error %v, want %q", text, err, want)
		}
	}
	if _, err := LoadYCSB("testdata/none.properties"); err == nil || !strings.Contains(err.Error(), "none.properties") {
		t.Errorf("a file that is not there: error %v", err)
	}
}

func TestYCSBFileNotes(t *testing.T) {
	for text, want := range map[string]string{
		"maxscanrate=100":                                    "maxscanrate has no effect",
		"minfieldlength=10":                                  "minfieldlength has no effect",
		"operationcount=0":                                   "operationcount=0 (unlimited) is ignored",
		"db.passwd=secret":                                   "db.passwd has no effect",
		"insertretrycount=3":                                 "insertretrycount has no effect",
		"hosts=secret":                                       "hosts has no effect",
		"deleteproportion=0":                                 "deleteproportion has no effect",
		"zipfianconstant=0.99":                               "zipfianconstant has no effect",
		"requestdistribution=sequential":                     "round-robin",
		"requestdistribution=hotspot":                        "rounded up to 3 keys",
		"scanproportion=1\ninsertproportion=1":               "inserts are appended",
		"requestdistribution=zipfian\ninsertproportion=1":    "initial keys only",
		"fieldlengthdistribution=uniform\nminfieldlength=50": "750 bytes",
		"fieldlengthdistribution=zipfian":                    "196 bytes",
	} {
		f, err := ParseYCSB("f", "workload=core\nrecordcount=13\nthreadcount=2\n"+text)
		if err != nil {
			t.Fatal(err)
		}
		if len(f.Notes) != 1 || !strings.Contains(f.Notes[0].Text, want) || strings.Contains(f.Notes[0].Text, "secret") {
			t.Errorf("%q: notes %v, want one with %q", text, f.Notes, want)
		}
	}
}

// The expected shares come from 10^7 draws of a Java transcription of YCSB's generators and
// CoreWorkload.nextKeynum.
func TestYCSBRequestDistributions(t *testing.T) {
	type share struct {
		from, to uint64 // keys, inclusive
		want     float64
	}
	for _, c := range []struct {
		distribution, keys string
		shares             []share
	}{
		{"zipfian", "10", []share{{1, 1, 0.13025}, {5, 5, 0.10694}}},
		{"zipfian", "1000", []share{{144, 144, 0.03865}, {610, 610, 0.01997}, {213, 213, 0.01596}, {679, 679, 0.01164}, {0, 199, 0.2252}}},
		{"zipfian", "100000", []share{{42439, 42439, 0.03773}, {91481, 91481, 0.019}, {44356, 44356, 0.01529}, {0, 19999, 0.1772}}},
		{"latest", "1000", []share{{999, 999, 0.12941}, {998, 998, 0.0651}, {0, 199, 0.0297}}},
		{"exponential", "1000", []share{{999, 999, 0.00361}, {800, 999, 0.5188}, {0, 199, 0.0317}}},
		{"hotspot", "1000", []share{{0, 199, 0.8}, {800, 999, 0.05}}},
		{"uniform", "1000", []share{{0, 199, 0.2}, {800, 999, 0.2}}},
	} {
		f, err := ParseYCSB("f", "recordcount="+c.keys+"\nrequestdistribution="+c.distribution)
		if err != nil {
			t.Fatal(err)
		}
		chooser := mustNew(t, "ycsb", f.Params, 1).(*ycsb).chooser
		for _, x := range c.shares {
			const draws = 200_000
			s, hits := rng.Seed(1).Stream("keys"), 0.0
			for range draws {
				if k := chooser.Next(s); k >= x.from && k <= x.to {
					hits++
				}
			}
			if got := hits / draws; math.Abs(got-x.want) > 4*math.Sqrt(x.want*(1-x.want)/draws) {
				t.Errorf("%s over %s keys: keys %d to %d get %.5f, want %.5f", c.distribution, c.keys, x.from, x.to, got, x.want)
			}
		}
	}
}

func TestSequentialKeys(t *testing.T) {
	w := mustNew(t, "ycsb", map[string]string{"distribution": "sequential", "keys": "7", "ops": "2", "read": "1"}, 2)
	for client, want := range [][]txnproto.Key{{0, 1, 4, 5, 1, 2}, {2, 3, 6, 0, 3, 4}} {
		var got []txnproto.Key
		for _, ops := range programs(t, w, 1, "client", txnproto.ClientID(client), 3) {
			got = append(got, ops[0].Key, ops[1].Key)
		}
		if !cmp.Equal(got, want) {
			t.Errorf("client %d reads %v, want %v", client, got, want)
		}
	}
}
