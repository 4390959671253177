package webexperiment

import (
	"archive/zip"
	"context"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"time"

	"interleave/cmd/internal/live"
	"interleave/cmd/internal/weblink"
	"interleave/experiments/outfiles"
	"interleave/experiments/search"
	"interleave/internal/base/settingtable"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// archive collects the runs of an experiment, and packs the directory that --out would write for it.
type archive struct {
	request outfiles.Request
	runs    map[string]*reports.Result // by the path of their file
}

// newArchive returns the archive of a link, whose settings it records as flags.
func newArchive(link live.Link) *archive {
	a := &archive{runs: map[string]*reports.Result{}}
	// A link of an unknown version has the current defaults.
	if link.Version != sim.Version && spec.New().Set("version", link.Version) == nil {
		a.request.Defaults = link.Version
	}
	for _, s := range link.Settings {
		if s.Name == weblink.DefaultsField {
			a.request.Defaults = s.Value
		} else if !settingtable.IsRetired(s.Name) {
			a.request.Settings = append(a.request.Settings, s.Name+"="+s.Value)
		}
	}
	return a
}

// keeping returns an executor that adds the results of execute to a directory of the archive.
func (a *archive) keeping(dir string, execute search.Executor) search.Executor {
	return func(stage string, jobs []pool.Job) ([]*reports.Result, error) {
		results, err := execute(stage, jobs)
		for i, r := range results {
			a.runs[path.Join(dir, store.FileName(&jobs[i].Spec))] = r
		}
		return results, err
	}
}

// update replaces the results of the experiment with the same ones that have follow-up runs.
func (a *archive) update(followed []*reports.Result) {
	for name, r := range a.runs { // order: each run is replaced alone
		isSame := func(f *reports.Result) bool { return f.Command == r.Command && f.Digest == r.Digest }
		if at := slices.IndexFunc(followed, isSame); at >= 0 && path.Dir(name) != store.ProbesDir {
			a.runs[name] = followed[at]
		}
	}
}

// offerIn adds the archive to the downloads of o. Its name has the digest of the runs, because verify would refuse two
// experiments that were unpacked into one directory.
func (a *archive) offerIn(o *outcome, digest string) {
	dir := fmt.Sprintf("experiment-%.8s", digest)
	o.offer(dir+".zip", "Everything, with figures and runs (ZIP)", func(ctx context.Context, w io.Writer) error {
		files, err := a.files(ctx, o)
		if err != nil {
			return err
		}
		return writeZip(w, dir, files)
	})
}

func (a *archive) files(ctx context.Context, o *outcome) (map[string]string, error) {
	files, checksummed := map[string]string{}, map[string]string{}
	for name, r := range a.runs { // order: each run is encoded alone
		// A worker cannot read its executable, so this build ID has no hash.
		text, err := store.EncodeRun(sim.Version+", web UI", r)
		if err != nil {
			return nil, err
		}
		files[name] = string(text)
		if path.Dir(name) != store.ProbesDir {
			checksummed[name] = files[name]
		}
	}
	derived, err := o.derived(ctx, a.request, store.Checksums(checksummed))
	maps.Copy(files, derived)
	return files, err
}

func writeZip(w io.Writer, dir string, files map[string]string) error {
	z, now := zip.NewWriter(w), time.Now().UTC()
	for _, name := range slices.Sorted(maps.Keys(files)) {
		f, err := z.CreateHeader(&zip.FileHeader{Name: path.Join(dir, name), Method: zip.Deflate, Modified: now})
		if err != nil {
			return err
		}
		if _, err := io.WriteString(f, files[name]); err != nil {
			return err
		}
	}
	return z.Close()
}
