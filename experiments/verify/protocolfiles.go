package verify

import (
	"maps"
	"os"
	"path/filepath"
	"strings"

	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/protofile"
	"interleave/internal/base/shell"
	"interleave/reports"
	"interleave/sim/pool/store"
)

// checkProtocolFiles returns an error unless the command line has supplied the protocol of each result that is in a file.
func checkProtocolFiles(dir string, results []*reports.Result) error {
	for _, r := range results {
		if r.ProtocolFile != nil && protofile.Named(r.Protocol()) == nil {
			return exit.Badf("%s: protocol %s is in a file, and only the command line can name code to execute: if you trust that file, add %s",
				input.Printable(dir), input.Printable(r.Protocol()), flagFor(dir, r))
		}
	}
	return nil
}

// checkRunFiles is checkProtocolFiles for a directory whose spec cannot be read, perhaps because such a file is missing.
func checkRunFiles(dir string) error {
	var results []*reports.Result
	_, names, _ := store.SplitRuns(dir, nil) // The caller reports what is unreadable.
	for _, name := range names {
		if r, _, err := store.ReadRun(filepath.Join(dir, name)); err == nil {
			results = append(results, r)
		}
	}
	return checkProtocolFiles(dir, results)
}

// flagFor returns the flag that supplies the file of a result, from the directory if that has kept it.
func flagFor(dir string, r *reports.Result) string {
	file := filepath.Join(dir, store.ProtocolsDir, r.Protocol(), r.ProtocolFile.Name)
	if _, err := os.Stat(file); err != nil {
		file = "./" + r.ProtocolFile.Name
	}
	return input.Printable(shell.Portable("--"+protofile.Flag, file))
}

// noteOtherCode reports the files that have another hash than the stored runs, and sets otherSource if there are any.
// They may still reproduce the runs, as another compiler's build of the same source does.
func (e *experiment) noteOtherCode(v *Verifier) {
	for _, f := range protofile.Loaded() {
		for _, r := range e.stored {
			if r.ProtocolFile != nil && r.Protocol() == f.Name && r.ProtocolFile.SHA256 != f.Hash {
				v.notef("%s has other code than the stored runs, whose hash is %.12s", f.Path, input.Printable(r.ProtocolFile.SHA256))
				e.otherSource = true
				break
			}
		}
	}
}

// sameSources reports whether two sets of files keep the same source of protocols. That of an executable is not in its hash.
func sameSources(a, b map[string]string) bool {
	isOther := func(name, _ string) bool { return !strings.HasPrefix(name, store.ProtocolsDir+"/") }
	a, b = maps.Clone(a), maps.Clone(b)
	maps.DeleteFunc(a, isOther) // order: each entry is judged by itself
	maps.DeleteFunc(b, isOther) // order: likewise
	return maps.Equal(a, b)
}
