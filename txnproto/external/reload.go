package external

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
)

// A Reloader follows the edits of the loaded files, for a server that runs no protocol itself. The workers that it starts
// after a Reload inherit the new code.
type Reloader struct {
	mu      sync.Mutex
	watched []*watched
}

// watched is the latest load of one program.
type watched struct {
	*program
	files  []string
	stamps string // of files, before the load
}

// NewReloader returns the Reloader of the programs that are loaded.
func NewReloader() *Reloader {
	r := &Reloader{}
	for _, p := range programs {
		w := &watched{program: p, files: p.files()}
		w.stamps = stampsOf(w.files)
		if _, err := p.readCode(); err != nil {
			w.stamps = "" // It has been edited since its load.
		}
		r.watched = append(r.watched, w)
	}
	return r
}

// Changed reports whether Reload has work to do.
func (r *Reloader) Changed() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.ContainsFunc(r.watched, (*watched).hasChanged)
}

// Reload executes each program whose files have changed. One that no longer loads gets a protofile.File.Failure.
func (r *Reloader) Reload() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, w := range r.watched {
		if w.hasChanged() {
			w.reload()
		}
	}
}

func (w *watched) hasChanged() bool { return stampsOf(w.files) != w.stamps }

func (w *watched) reload() {
	w.stop()
	w.stamps = stampsOf(w.files)
	fresh := &program{description: description{Name: w.Name, Path: w.Path}, language: w.language}
	defer fresh.stop()
	files, err := w.files, fresh.loadAgain()
	if err == nil {
		w.program, files = fresh, fresh.files()
	} else {
		w.program = &program{description: w.description, language: w.language}
		w.Failure = err.Error()
		_, _ = w.describe(false) // Its declaration has been accepted before.
		// The error may be in a module that the earlier code did not have.
		siblings, _ := filepath.Glob(filepath.Join(filepath.Dir(w.Path), "*"+filepath.Ext(w.Path)))
		files = append(slices.Concat(files, siblings), filepath.Dir(w.Path))
	}
	slices.Sort(files)
	files = slices.Compact(files)
	stamps := stampsOf(files)
	if w.hasChanged() {
		stamps = "" // An edit during the load causes another.
	}
	w.files, w.stamps = files, stamps
}

func (p *program) loadAgain() error {
	if _, err := p.language.locate(p.Path); err != nil {
		return err
	}
	if err := checkBuilt(p.Path); err != nil {
		return err
	}
	if err := p.execute(); err != nil {
		return err
	}
	_, err := p.describe(true)
	return err
}

// files returns, in order, those whose edit changes the program.
func (p *program) files() []string {
	names := slices.Concat(p.declared.sources, p.declared.data)
	for _, m := range slices.Concat(p.declared.modules, javaModules(p.Path, p.Built)) {
		names = append(names, m.path)
	}
	files := append(cppFiles(p.Path), p.Path)
	for _, name := range names {
		files = append(files, beside(p.Path, name))
	}
	slices.Sort(files)
	return slices.Compact(files)
}

func stampsOf(files []string) string {
	var stamps strings.Builder
	for _, file := range files {
		if info, err := os.Stat(file); err == nil {
			fmt.Fprint(&stamps, info.ModTime().UnixNano(), info.Size(), info.Mode())
		}
		stamps.WriteByte('\n')
	}
	return stamps.String()
}
