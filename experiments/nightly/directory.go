package nightly

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/input"
	"interleave/internal/base/outdir"
	"interleave/internal/base/protofile"
	"interleave/reports"
	"interleave/sim/pool/store"
)

// directory is a locked nightly directory:
//
//	history.jsonl             an entry per night and per accepted baseline; append-only
//	nights/ID/results.json    never rewritten
//	nights/ID/report.txt      the night's report
//	nights/ID/added.json      later nights' results for runs that were added to the spec
//	nights/ID/improved-*      later nights' results for confirmed improvements
//	nights/ID/further*.json   the runs on further seeds, of the night and of its baseline
//	nights/ID/protocols/      the source of the protocols in files
//	nights/ID/interrupted/    runs of interrupted jobs that this night could not reuse
//	nights/ID/simulate        the executable, for the baseline, its improvements and the latest night
//	unfinished/runs-HASH/     a sweep store with the runs of a night that is not yet recorded
//	.simulate-staging/        files being written; the next job discards them
//	trend.html, report.*      derived; rewritten by each job
//	previous/                 files that a job would otherwise have replaced or removed; see package outdir
type directory struct {
	history
	root  string
	log   io.Writer // receives notes
	lock  *os.File
	sweep string // tonight's store in unfinishedDir
}

const (
	historyFile         = "history.jsonl"
	resultsFile         = "results.json"
	addedFile           = "added.json"
	furtherFile         = "further.json"
	furtherBaselineFile = "further-baseline.json"
	nightsDir           = "nights"
	unfinishedDir       = "unfinished"
	storePrefix         = "runs-" // of the stores in unfinishedDir
	stagingDir          = ".simulate-staging/night"
	stagingFile         = ".simulate-staging/file"

	maxHistoryBytes = 64 << 20 // bytes of the history.jsonl of a nightly job
)

var executableFile = ExecutableName()

// ExecutableName returns the file name under which this system can start a build of simulate.
func ExecutableName() string {
	if runtime.GOOS == "windows" {
		return "simulate.exe"
	}
	return "simulate"
}

var reportFiles = []string{"report.txt", "report.md"}

// open locks the directory, creating it if necessary, and reads its history. It removes the outdated files before it
// writes anything, because on a full disk they could not be replaced.
func open(root string, log io.Writer, outdated ...string) (*directory, error) {
	d := &directory{root: root, log: log}
	err := os.MkdirAll(d.path(nightsDir), 0o777)
	if err != nil {
		return nil, fmt.Errorf("dir: %w: want a writable directory", err)
	}
	if d.lock, err = lockFile(d.path("lock")); err != nil {
		return nil, fmt.Errorf("%s: %w", root, err)
	}
	for _, name := range outdated {
		_ = d.remove(name) // if it cannot be replaced either, writing it reports the error
	}
	if err := d.load(); err != nil {
		d.close()
		return nil, err
	}
	return d, nil
}

// lockFile creates a file if necessary, and locks it. NFS can lock a file across hosts, but not a directory.
func lockFile(path string) (*os.File, error) {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o666)
	if err != nil {
		return nil, err
	}
	_ = f.Close()
	switch held, err := atomicfile.TryLock(path); {
	case errors.Is(err, atomicfile.ErrLocked):
		return nil, errors.New("locked by another nightly job")
	case err != nil:
		return nil, fmt.Errorf("cannot lock: %w: want a file system with file locks", err)
	default:
		return held, nil
	}
}

func (d *directory) load() error {
	if err := cmp.Or(d.discardStaged(), os.MkdirAll(d.path(stagingDir), 0o777)); err != nil {
		return err
	}
	// If git saw the directory, every build in the enclosing clone would count as modified.
	if !store.Exists(d.root, ".gitignore") {
		if err := d.writeFrom(".gitignore", strings.NewReader("*\n"), 0o666); err != nil {
			return err
		}
	}
	text, err := d.historyText()
	if err == nil && len(bytes.TrimSpace(text)) == 0 && d.hadHistory() {
		text = []byte(deletedMarker + "\n")
		err = d.writeHistory(text)
	}
	if err != nil {
		return err
	}
	if d.history, err = parseHistory(text); err != nil {
		return fmt.Errorf("%s: %w", d.path(historyFile), err)
	}
	return nil
}

// hadHistory reports whether a night was ever recorded here. A first job that was killed just
// before its entry also leaves a night's files, but with its unfinished runs and without a trend.
func (d *directory) hadHistory() bool {
	nights, _ := fs.Glob(os.DirFS(d.root), nightsDir+"/*/"+resultsFile)
	return store.Exists(d.root, trendFile) || len(nights) > 0 && !store.Exists(d.root, unfinishedDir)
}

func (d *directory) historyText() ([]byte, error) {
	text, err := atomicfile.Read(d.path(historyFile), func(name string) ([]byte, error) { return input.ReadFile(name, maxHistoryBytes) })
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	return text, err
}

func (d *directory) discardStaged() error {
	return atomicfile.RemoveAll(d.path(filepath.Dir(stagingDir)))
}

func (d *directory) close() {
	_ = d.discardStaged() // the next job tries again
	_ = d.lock.Close()
}

func (d *directory) path(names ...string) string {
	return filepath.Join(d.root, filepath.Join(names...))
}

// results returns a night's own results and those that later nights added.
func (d *directory) results(id string) (own, added []*reports.Result, err error) {
	if own, err = readResults(d.path(nightsDir, id, resultsFile)); err != nil {
		return nil, nil, err
	}
	if added, err = readResults(d.path(nightsDir, id, addedFile)); errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	return own, added, err
}

func readResults(path string) ([]*reports.Result, error) {
	f, err := atomicfile.Read(path, os.Open)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	results, err := reports.ReadJSON(f)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return results, nil
}

func (d *directory) writeResults(name string, results []*reports.Result, commit string) error {
	var text bytes.Buffer
	if err := reports.WriteJSON(&text, results, commit); err != nil {
		return err
	}
	return d.write(name, text.Bytes())
}

// stage writes tonight's executable, protocols and results, and returns the results as later nights will
// read them.
func (d *directory) stage(executable string, results []*reports.Result, commit string) ([]*reports.Result, error) {
	from, err := os.Open(executable)
	if err != nil {
		return nil, err
	}
	defer from.Close()
	if err := d.writeFrom(filepath.Join(stagingDir, executableFile), from, 0o777); err != nil {
		return nil, err
	}
	for _, f := range protofile.Loaded() {
		for name, text := range f.Sources { // order: separate files
			file := d.path(stagingDir, store.ProtocolsDir, f.Name, name)
			if err := cmp.Or(os.MkdirAll(filepath.Dir(file), 0o777), os.WriteFile(file, []byte(text), 0o666)); err != nil {
				return nil, err
			}
		}
	}
	if err := d.writeResults(filepath.Join(stagingDir, resultsFile), results, commit); err != nil {
		return nil, err
	}
	return readResults(d.path(stagingDir, resultsFile))
}

// commit records the staged night. A crash before the last step leaves only complete files, which
// no entry refers to.
func (d *directory) commit(e entry, r *report, files map[string][]*reports.Result) error {
	if err := d.write(filepath.Join(stagingDir, "report.txt"), []byte(r.text.String())); err != nil {
		return err
	}
	sum, err := outdir.SumOfFile(d.path(stagingDir, executableFile))
	if err != nil {
		return err
	}
	// The checksum lets pruneExecutables remove the file.
	err = d.replace(filepath.Join(nightsDir, e.ID, executableFile), sum, func() error { return rename(d.path(stagingDir), d.path(nightsDir, e.ID)) })
	if err != nil {
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if err := d.writeResults(name, files[name], e.Commit); err != nil {
			return err
		}
	}
	return d.append(e)
}

// acceptLatest makes the latest night the baseline.
func (d *directory) acceptLatest(reason string, now time.Time) error {
	last := d.latest()
	return d.append(entry{Version: historyVersion, Time: timestamp(now), ID: last.ID, Accepted: reason, Simulator: last.Simulator, Commit: last.Commit, Unstable: last.Unstable})
}

// newID names a night by its time and commit, and numbers further nights of the same second.
func (d *directory) newID(e *entry) string {
	base := strings.ReplaceAll(strings.TrimSuffix(e.Time, "Z"), ":", "") + "-" + cmp.Or(e.Commit[:min(len(e.Commit), 7)], "unknown")
	id := base
	for n := 2; d.night(id) != nil || store.Exists(d.path(nightsDir), id); n++ {
		id = fmt.Sprint(base, "-", n)
	}
	return id
}

// append adds an entry to the history. It replaces the file, so no line is ever torn.
func (d *directory) append(e entry) error {
	line, err := json.Marshal(e)
	if err != nil {
		return err
	}
	text, err := d.historyText()
	if err != nil {
		return err
	}
	if len(text) > 0 && text[len(text)-1] != '\n' {
		text = append(text, '\n')
	}
	if err := d.writeHistory(slices.Concat(text, line, []byte("\n"))); err != nil {
		return err
	}
	d.add(e)
	return nil
}

// clearUnfinished removes the runs of the night just recorded from their store. Runs that interrupted jobs left
// with another build or spec move into that night's directory, and so does anything else in a store.
func (d *directory) clearUnfinished() error {
	stores, err := os.ReadDir(d.path(unfinishedDir))
	if err != nil {
		return err
	}
	to := d.path(nightsDir, d.latest().ID, "interrupted")
	for _, s := range stores {
		from := d.path(unfinishedDir, s.Name())
		if !strings.HasPrefix(s.Name(), storePrefix) {
			continue
		}
		if s.Name() == d.sweep {
			store.RemoveRuns(from)
			if left, _ := os.ReadDir(from); len(left) == 1 && left[0].Name() == store.PreviousDir {
				from = filepath.Join(from, store.PreviousDir)
			}
		}
		if left, _ := os.ReadDir(from); len(left) > 0 {
			if err := cmp.Or(os.MkdirAll(to, 0o777), atomicfile.Rename(from, filepath.Join(to, s.Name()))); err != nil {
				return err
			}
		}
		if s.IsDir() {
			_ = os.Remove(d.path(unfinishedDir, s.Name())) // It is empty, or has moved.
		}
	}
	_ = os.Remove(d.path(unfinishedDir)) // It stays if it has files of the user.
	return nil
}

// pruneExecutables removes the executables that no later night will run. Results stay.
func (d *directory) pruneExecutables() error {
	base := d.baseline()
	if base == nil {
		return nil // the user may still repair the history
	}
	needed := map[string]bool{base.ID: true, d.latest().ID: true}
	for _, gains := range d.gains { // order: into a map
		for _, g := range gains {
			needed[g.night] = true
		}
	}
	nights, err := os.ReadDir(d.path(nightsDir))
	var unused []string
	for _, n := range nights {
		if n.IsDir() && !needed[n.Name()] {
			unused = append(unused, nightsDir+"/"+n.Name()+"/"+executableFile)
		}
	}
	return errors.Join(err, d.remove(unused...))
}

func (d *directory) writeReport(r *report) error {
	return errors.Join(d.write("report.txt", []byte(r.text.String())), d.write("report.md", []byte(r.markdown.String())))
}

func (d *directory) writeIncomplete(why string) error {
	var r report
	r.paragraph("Verdict", "The nightly job did not complete: "+why)
	return d.writeReport(&r)
}

func (d *directory) write(name string, text []byte) error {
	return d.replace(name, outdir.SumOf(string(text)), func() error { return d.writeFrom(name, bytes.NewReader(text), 0o666) })
}

// writeHistory replaces the history by a text that includes it, with any repairs by the user.
func (d *directory) writeHistory(text []byte) error {
	return d.writeFrom(historyFile, bytes.NewReader(text), 0o666)
}

// replace calls write, which gives a file that checksum, under the rule of package outdir.
func (d *directory) replace(name string, sum outdir.Sum, write func() error) error {
	files := outdir.Open(d.root, d.log)
	defer files.Close()
	return files.Replace(map[string]outdir.Sum{filepath.ToSlash(name): sum}, write)
}

func (d *directory) remove(names ...string) error {
	files := outdir.Open(d.root, d.log)
	defer files.Close()
	return files.Remove(names...)
}

// writeFrom replaces a file atomically. Unlike package atomicfile it syncs, because a history
// cannot be recomputed after a power failure.
func (d *directory) writeFrom(name string, from io.Reader, mode fs.FileMode) error {
	f, err := os.OpenFile(d.path(stagingFile), os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return err
	}
	defer atomicfile.Remove(f.Name())
	_, err = io.Copy(f, from)
	if err := cmp.Or(err, f.Sync(), f.Close()); err != nil {
		return fmt.Errorf("%s: %w", d.path(name), err)
	}
	return rename(f.Name(), d.path(name))
}

// rename is atomicfile.Rename, made durable where directories can be synced.
func rename(from, to string) error {
	if err := atomicfile.Rename(from, to); err != nil {
		return err
	}
	if parent, err := os.Open(filepath.Dir(to)); err == nil {
		_ = parent.Sync()
		_ = parent.Close()
	}
	return nil
}
