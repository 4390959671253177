package grading

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/exit"
	"interleave/internal/base/outdir"
	"interleave/internal/base/units"
)

const rosterFile = "roster.json"

// anyArchive stands for all archives, because a browser gives each download of an export another name.
const anyArchive = "*"

// A roster says whose grades a directory has, and for what.
type roster struct {
	Assignment outdir.Sum `json:"assignment"`
	// Folder is relative to the directory, so that both can move together. It is "" for a single submission, and anyArchive for an archive.
	Folder string `json:"folder"`
	// IDs has the ID of each entry that the folder has ever had, so that no file of feedback changes its owner.
	IDs map[string]string `json:"ids"`
}

// openDir claims Dir, gives the submissions the IDs that they have there, and moves away the grades that would be lost.
func (c *Class) openDir(claim *atomicfile.Claim) error {
	if err := os.MkdirAll(filepath.Join(c.Dir, feedbackDir), 0o777); err != nil {
		return exit.Badf("out: %w", err)
	}
	if claim.Acquire(c.Dir, rand.Text(), "grades") != nil {
		return exit.Badf("out: a running command is writing grades to %s: want another directory, or that command to end", c.Dir)
	}
	d := outdir.Open(c.Dir, c.Status)
	defer d.Close()
	old := c.readRoster()
	now := roster{Assignment: outdir.SumOf(fmt.Sprint(c.Assignment.Source.Text, c.Assignment.Scope)), IDs: old.IDs}
	if IsArchive(c.Folder) {
		now.Folder = anyArchive
	} else if c.Folder != "" {
		now.Folder = relative(c.Dir, c.Folder)
	}
	if old.Folder != "" && now.Folder != old.Folder && (now.Folder == "" || isWithin(filepath.Join(resolved(c.Dir), old.Folder), c.Folder)) {
		return exit.Badf("out: %s has the grades of a whole class: want another directory, or the class's folder, of which only what has changed is graded again", c.Dir)
	}
	isOther := len(old.IDs) > 0 && (old.Assignment != now.Assignment || old.Folder != now.Folder)
	assignIDs(c.Submissions, now.IDs)
	if err := c.archiveGrades(d, now.IDs, isOther); err != nil {
		return exit.Badf("out: cannot preserve the earlier grades: %w", atomicfile.WithAdvice(err, "want another directory"))
	}
	text, err := json.MarshalIndent(now, "", "  ")
	if err == nil {
		err = d.Write(map[string]string{rosterFile: string(text) + "\n"})
	}
	if err != nil {
		return exit.Badf("out: %w", err)
	}
	return nil
}

// readRoster returns the roster of Dir. If there is none, the table of grades still shows who has which ID.
func (c *Class) readRoster() roster {
	var r roster
	if c.readJSON(rosterFile, &r) && r.IDs != nil {
		return r
	}
	var sheet struct {
		Submissions []struct{ Path, Protocol string }
	}
	c.readJSON(jsonFile, &sheet)
	r = roster{IDs: map[string]string{}}
	for _, row := range sheet.Submissions {
		entry := row.Path
		if i := slices.IndexFunc(c.Submissions, func(s Submission) bool { return s.Path == row.Path }); i >= 0 {
			entry = c.Submissions[i].entry
		}
		r.IDs[entry] = row.Protocol
	}
	if len(r.IDs) > 1 {
		r.Folder = "unknown"
	}
	return r
}

func (c *Class) readJSON(name string, v any) bool {
	text, err := os.ReadFile(filepath.Join(c.Dir, name))
	return err == nil && json.Unmarshal(text, v) == nil
}

// archiveGrades moves away the feedback of submissions that are gone, or all of it, together with the tables that list them.
func (c *Class) archiveGrades(d *outdir.Dir, ids map[string]string, all bool) error {
	entries, err := os.ReadDir(filepath.Join(c.Dir, feedbackDir))
	if err != nil {
		return err
	}
	known := slices.Sorted(maps.Values(ids))
	var feedback []string
	gone := map[string]bool{}
	for _, e := range entries {
		id, extension := stem(e.Name()), filepath.Ext(e.Name())
		stays := !all && slices.ContainsFunc(c.Submissions, func(s Submission) bool { return s.ID == id })
		if !stays && (extension == ".txt" || extension == ".json") && (slices.Contains(known, id) || c.readRecord(id) != nil) {
			feedback = append(feedback, feedbackFile(id, extension))
			gone[id] = true
		}
	}
	// The tables move first, so that the next command completes an interrupted move.
	tables := slices.DeleteFunc([]string{csvFile, htmlFile, jsonFile, importFile}, func(name string) bool { return !outdir.Exists(c.Dir, name) })
	if feedback == nil && (!all || len(tables) == 0) {
		return nil
	}
	to, err := d.Archive("grades", append(tables, feedback...), nil)
	if err != nil {
		return err
	}
	what := "the feedback of " + units.Plural(len(gone), "removed submission") + " and the earlier table"
	if all {
		what = "the grades of another assignment, folder or release"
	}
	fmt.Fprintf(c.Status, "simulate: note: moved %s to %s\n", what, to)
	return nil
}

// resolved returns an absolute path without links. The path need not exist.
func resolved(path string) string {
	absolute, _ := filepath.Abs(path) // Without a working directory, no relative path can be opened either.
	if target, err := filepath.EvalSymlinks(absolute); err == nil {
		return target
	} else if parent := filepath.Dir(absolute); parent != absolute {
		return filepath.Join(resolved(parent), filepath.Base(absolute))
	}
	return absolute
}

// relative returns a path as it is seen from dir.
func relative(dir, path string) string {
	name, err := filepath.Rel(resolved(dir), resolved(path))
	if err != nil { // It is on another drive.
		name = resolved(path)
	}
	return strings.ToValidUTF8(filepath.ToSlash(name), "\uFFFD")
}

// isWithin reports whether path is dir, or below it.
func isWithin(dir, path string) bool { return filepath.IsLocal(relative(dir, path)) }
