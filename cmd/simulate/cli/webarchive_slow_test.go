//go:build slow

package cli

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"interleave/cmd/internal/webexperiment"
	"interleave/internal/base/outdir"
	"interleave/sim"
	"interleave/sim/pool/store"
)

// unpackWebArchive executes a link as the Experiment view does. It returns the directory of the unpacked download, and
// the command that the view shows.
func unpackWebArchive(t *testing.T, link string) (dir, commandLine string) {
	methods := webexperiment.Methods()
	call := func(method string, params map[string]any, answer any) {
		if err := json.Unmarshal(callView(t, methods, "experiment."+method, params), answer); err != nil {
			t.Fatal(err)
		}
	}
	var step struct {
		Done    bool
		Command string
		Jobs    []map[string]any
		View    struct{ Files []struct{ Name string } }
	}
	call("start", map[string]any{"link": link}, &step)
	for !step.Done {
		for _, job := range step.Jobs {
			call("execute", job, &job) // adds the result beside the index
		}
		call("record", map[string]any{"results": step.Jobs}, &step)
	}
	name := step.View.Files[len(step.View.Files)-1].Name
	var file struct{ Data []byte }
	call("download", map[string]any{"file": name}, &file)
	archive, err := zip.NewReader(bytes.NewReader(file.Data), int64(len(file.Data)))
	if err != nil {
		t.Fatal(err)
	}
	dir = t.TempDir()
	if err := os.CopyFS(dir, archive); err != nil {
		t.Fatal(err)
	}
	return filepath.Join(dir, strings.TrimSuffix(name, ".zip")), step.Command
}

func TestWebArchiveIsAnOutDirectory(t *testing.T) {
	const small = "&distribution=uniform&keys=10&ops=2&replication=none&requests=30&warmup=0s"
	for name, link := range map[string]string{
		"sweep":                            "protocol=2pl,occ&clients=2,4" + small,
		"peak":                             "protocol=2pl&distribution=uniform&keys=4&ops=1&shards=1&replication=none&requests=100&clients=peak&subject-to=p99<2ms",
		"tuning":                           "command=tune&protocol=occ&vary=backoff&budget=40&clients=6" + small,
		"sensitivity with former defaults": "command=sensitivity&protocol=2pl,occ&vary=clients&clients=6&version=0.4.0" + small,
	} {
		t.Run(name, func(t *testing.T) {
			got, commandLine := unpackWebArchive(t, link)
			want := t.TempDir()
			same := append(words(t, commandLine)[1:], "--jobs", "1", "--out", want)
			for _, args := range [][]string{{"verify", got}, same} {
				if out, log, code := command(sim.Run, "", args...); code != 0 {
					t.Fatalf("%q: exit code %d\n%s%s", args, code, out, log)
				}
			}
			err := fs.WalkDir(os.DirFS(want), ".", func(name string, d fs.DirEntry, err error) error {
				if err != nil || d.IsDir() || name == outdir.RecordFile {
					return err
				}
				x, errX := os.ReadFile(filepath.Join(got, name))
				y, errY := os.ReadFile(filepath.Join(want, name))
				// A run names its build, and a request has the flags in the order in which they were given.
				mayDiffer := strings.HasSuffix(name, store.RunSuffix) || strings.HasSuffix(name, "-request.json") || path.Ext(name) == ".sha256"
				if !mayDiffer && !bytes.Equal(x, y) {
					t.Errorf("%s differs from the command's:\ngot  %.500q\nwant %.500q", name, x, y)
				}
				return errors.Join(errX, errY)
			})
			if err != nil {
				t.Error(err)
			}
		})
	}
}
