package sim_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestCoreMixesEqualTheirPropertyFiles(t *testing.T) {
	for mix, properties := range map[string]string{
		"a": "readproportion=0.5 updateproportion=0.5 requestdistribution=zipfian",
		"b": "readproportion=0.95 updateproportion=0.05 requestdistribution=zipfian",
		"c": "readproportion=1 updateproportion=0 requestdistribution=zipfian",
		"d": "readproportion=0.95 updateproportion=0 insertproportion=0.05 requestdistribution=latest",
		"e": "readproportion=0 updateproportion=0 scanproportion=0.95 insertproportion=0.05 maxscanlength=100 requestdistribution=zipfian",
		"f": "readproportion=0.5 updateproportion=0 readmodifywriteproportion=0.5 requestdistribution=zipfian",
	} {
		path := filepath.Join(t.TempDir(), "workload"+mix)
		if err := os.WriteFile(path, []byte(strings.ReplaceAll("recordcount=1000 "+properties, " ", "\n")), 0o600); err != nil {
			t.Fatal(err)
		}
		file := runWith(t, "protocol=2pl", "warmup=10ms", "requests=50", "ycsb-file="+path)
		flags := runWith(t, "protocol=2pl", "warmup=10ms", "requests=50", "mix="+mix, "keys=1000", "ops=1")
		if file.Digest != flags.Digest {
			t.Errorf("mix %s: digest %v from the file, %v from the flags", mix, file.Digest, flags.Digest)
		}
	}
}
