package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"interleave/internal/input"
	"interleave/reports"
)

// keeper keeps nights in a directory:
//
//	history.jsonl             a line for each night and each accepted baseline; lines are only added
//	nights/ID/results.json    of each night; never rewritten
//	nights/ID/added.json      later nights' results for runs that were added to the matrix
//	nights/ID/interrupted/    runs of stopped nights that this one could not reuse
//	nights/ID/simulate        the program, for the baseline and last night
//	unfinished/               tonight's runs so far; a night that was stopped goes on there
//	trend.html, report.txt    made anew each night
//
// A night counts from the moment its line is in the history.
type keeper struct {
	dir     string
	lock    *os.File
	runsDir string // tonight's --out, in unfinished
	history []entry
	lost    bool // a damaged line may have been the baseline's, and nobody has accepted another since
}

// entry is a line of the history: a night, or a baseline that somebody has accepted.
type entry struct {
	Time     string   `json:"time"`
	ID       string   `json:"id"` // of the night, or of the one that is the baseline from here on
	Accepted string   `json:"accepted,omitempty"`
	Verdict  string   `json:"verdict,omitempty"`
	Findings []string `json:"findings,omitempty"`
	Commit   string   `json:"commit"`
	Commits  []string `json:"commits,omitempty"`        // new since the night before
	Speed    float64  `json:"processor_time,omitempty"` // as a multiple of the baseline's
	Runs     []figure `json:"runs,omitempty"`
}

// figure is what the history keeps of runs that differ in their seeds alone.
type figure struct {
	Under      string  `json:"under"`
	Protocol   string  `json:"protocol"`
	Throughput float64 `json:"throughput"`
	AbortRatio float64 `json:"abort_ratio"`
	P99NS      float64 `json:"p99_ns"`
}

func (e *entry) day() string { return e.Time[:min(len(e.Time), len("2026-12-01"))] }

const (
	historyFile = "history.jsonl"
	resultsFile = "results.json"
	addedFile   = "added.json"
	programFile = "simulate"

	maxHistoryBytes = 64 << 20
)

// openKeeper takes the directory for this process alone, and reads its history.
func openKeeper(dir string) (*keeper, error) {
	k := &keeper{dir: dir}
	if err := os.MkdirAll(k.path("nights"), 0o777); err != nil {
		return nil, err
	}
	// Git must not see the directory: each build would be one of a modified tree.
	if err := k.write(".gitignore", []byte("*\n")); err != nil {
		return nil, err
	}
	var err error
	if k.lock, err = os.OpenFile(k.path("lock"), os.O_CREATE|os.O_RDWR, 0o666); err != nil {
		return nil, err
	}
	// The lock goes with the process, however that ends.
	if err := syscall.Flock(int(k.lock.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		k.lock.Close()
		return nil, fmt.Errorf("%s: locked by another nightly job", dir)
	}
	text, err := input.ReadFile(k.path(historyFile), maxHistoryBytes)
	if _, drawn := os.Stat(k.path(trendFile)); errors.Is(err, fs.ErrNotExist) {
		// The trend is drawn once a night has its line. A line that is none stands for those
		// that are gone, so that each night fails until somebody accepts a baseline.
		if err = nil; drawn == nil {
			text = []byte("{}\n")
			err = k.write(historyFile, text)
		}
	}
	if err != nil {
		k.close()
		return nil, err
	}
	lines := bufio.NewScanner(bytes.NewReader(text))
	lines.Buffer(nil, len(text)+1)
	for lines.Scan() {
		var e entry
		switch {
		case len(bytes.TrimSpace(lines.Bytes())) == 0:
		case json.Unmarshal(lines.Bytes(), &e) != nil || e.ID == "":
			k.lost = true // lines are written whole: this one has been damaged since
		default:
			e.Time, e.Commit = input.Printable(e.Time), input.Printable(e.Commit)
			k.note(e)
		}
	}
	return k, nil
}

// note takes an entry into the history that is in memory.
func (k *keeper) note(e entry) {
	k.history = append(k.history, e)
	if e.Accepted != "" {
		k.lost = k.night(e.ID) == nil
	}
}

func (k *keeper) close() { k.lock.Close() }

func (k *keeper) path(names ...string) string {
	return filepath.Join(append([]string{k.dir}, names...)...)
}

// baseline is the last night that was accepted, or else the first one; nil when there is none,
// or it is lost.
func (k *keeper) baseline() *entry {
	if len(k.history) == 0 || k.lost {
		return nil
	}
	base := k.history[0].ID
	for _, e := range k.history {
		if e.Accepted != "" {
			base = e.ID
		}
	}
	return k.night(base)
}

// last is the last night, nil when there is none.
func (k *keeper) last() *entry {
	for _, e := range slices.Backward(k.history) {
		if e.Accepted == "" {
			return &e
		}
	}
	return nil
}

func (k *keeper) night(id string) *entry {
	for i := range k.history {
		if k.history[i].ID == id && k.history[i].Accepted == "" {
			return &k.history[i]
		}
	}
	return nil
}

// results returns a night's own results and those that later nights added.
func (k *keeper) results(id string) (own, added []*reports.Result, err error) {
	if own, err = k.readResults(id, resultsFile); err != nil {
		return nil, nil, err
	}
	if added, err = k.readResults(id, addedFile); errors.Is(err, fs.ErrNotExist) {
		err = nil
	}
	return own, added, err
}

func (k *keeper) readResults(id, file string) ([]*reports.Result, error) {
	f, err := os.Open(k.path("nights", id, file))
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return reports.ReadJSON(f)
}

func (k *keeper) writeResults(id, file string, results []*reports.Result, commit string) error {
	var text bytes.Buffer
	if err := reports.WriteJSON(&text, results, commit); err != nil {
		return err
	}
	return k.write(filepath.Join("nights", id, file), text.Bytes())
}

// add appends a line to the history. From then on it counts.
func (k *keeper) add(e entry) error {
	line, err := json.Marshal(e)
	if err != nil {
		return err
	}
	text, err := input.ReadFile(k.path(historyFile), maxHistoryBytes)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if len(text) > 0 && text[len(text)-1] != '\n' {
		text = append(text, '\n') // a damaged line may have no end
	}
	if err := k.write(historyFile, append(append(text, line...), '\n')); err != nil {
		return err
	}
	k.note(e)
	return nil
}

// clearUnfinished ends a night. Its own runs are in its results; those that stopped nights left
// with another build or another matrix move into its directory.
func (k *keeper) clearUnfinished(id string) error {
	dirs, err := os.ReadDir(k.path("unfinished"))
	if err != nil {
		return err
	}
	for _, d := range dirs {
		from, to := k.path("unfinished", d.Name()), k.path("nights", id, "interrupted")
		if d.Name() == k.runsDir {
			from = filepath.Join(from, "previous")
		}
		if left, _ := os.ReadDir(from); len(left) == 0 {
			continue
		}
		if err := errors.Join(os.MkdirAll(to, 0o777), os.Rename(from, filepath.Join(to, d.Name()))); err != nil {
			return err
		}
	}
	return os.RemoveAll(k.path("unfinished"))
}

// tidy removes the programs that nothing will be compared with. Results stay.
func (k *keeper) tidy() error {
	if k.lost {
		return nil // somebody may mend the history
	}
	wanted := map[string]bool{}
	for _, e := range []*entry{k.baseline(), k.last()} {
		if e != nil {
			wanted[e.ID] = true
		}
	}
	nights, err := os.ReadDir(k.path("nights"))
	for _, n := range nights {
		if n.IsDir() && !wanted[n.Name()] {
			err = errors.Join(err, os.RemoveAll(k.path("nights", n.Name(), programFile)))
		}
	}
	return err
}

// report keeps what the night says.
func (k *keeper) report(r *report) error {
	return errors.Join(k.write("report.txt", []byte(r.text.String())), k.write("report.md", []byte(r.markdown.String())))
}

// write writes a whole file, or leaves what is there as it is.
func (k *keeper) write(name string, text []byte) error {
	part := k.path(name + ".part")
	f, err := os.Create(part)
	if err != nil {
		return err
	}
	_, err = f.Write(text)
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	return os.Rename(part, k.path(name))
}
