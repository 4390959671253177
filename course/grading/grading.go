// Package grading applies an assignment to the submissions of a class, or to a single one.
//
//	folder or export ── Staging ──▶ submissions ──▶ a worker process for each ──▶ outcomes ──▶ Sheet ──▶ text, CSV, JSON, HTML
//	                                                          feedback/ID.json ◀──┘             └── Gradebook ──▶ import.csv
//
// A submission gets a process of its own, because a protocol cannot be unloaded, and so that whatever it does fails only
// itself. That process executes the student's file as a further child, in a sandbox with a copy of that student's files.
//
// An outcome is stored as soon as it is known, with a key of all that decides it. Repeating a command therefore grades only
// the submissions that are new, changed or were interrupted.
package grading

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"time"

	"interleave/course/assignment"
	"interleave/experiments/prototest"
	"interleave/internal/base/atomicfile"
	"interleave/internal/base/exit"
	"interleave/internal/base/layout"
	"interleave/internal/base/memlimit"
	"interleave/internal/base/units"
	"interleave/reports/render/suggest"
	"interleave/sim/pool"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/external"
)

// Class says what to grade.
type Class struct {
	Assignment  *assignment.Assignment
	Submissions []Submission
	Folder      string     // or archive that has the submissions, or "" for a single one
	Gradebook   *Gradebook // nil unless a platform can import the grades
	Search      property.Search
	// ForAuthor spends time on what changes no grade: further failures of properties, and advice on declarations.
	ForAuthor bool

	// Confinement is nil if the submissions run with the user's rights. InPlace then says that there is only the user's own file.
	Confinement *external.Confinement
	InPlace     bool

	Jobs      int
	TimeLimit time.Duration // of one submission
	Dir       string        // keeps the outcomes and the reports, unless it is ""
	Build     string        // identifies this program
	Program   suggest.Program

	Status *pool.Status
	// Each, unless it is nil, gets every result of a property, in order. It is for a single submission.
	Each func(prototest.Result)
}

// feedbackDir has the files of each submission, within Class.Dir.
const feedbackDir = "feedback"

// record is the file of an outcome. Only the same build reads it.
type record struct {
	Key string `json:"key"`
	outcome
}

// Grade grades the submissions, and writes the files of Dir.
func (c *Class) Grade(ctx context.Context) (*Sheet, error) {
	if c.Dir != "" {
		var claim atomicfile.Claim
		defer claim.Release()
		if err := c.openDir(&claim); err != nil {
			return nil, err
		}
	}
	grades, keys := make([]*Grade, len(c.Submissions)), make([]string, len(c.Submissions))
	pending := make(chan int, len(grades))
	for i, key := 0, c.commonKey(); i < len(grades); i++ {
		s := &c.Submissions[i]
		if c.Dir != "" {
			keys[i] = fmt.Sprintf("%x", sha256.Sum256(fmt.Append(nil, key, s.ID, s.digest(), c.Confinement.RuntimeOf(s.file))))
		}
		if o := c.stored(s, keys[i]); o != nil {
			grades[i] = newGrade(c.Assignment, s, o)
		} else {
			pending <- i
		}
	}
	close(pending)
	p := &progress{status: c.Status, total: len(grades), reused: len(grades) - len(pending), start: time.Now()}
	if p.reused > 0 {
		fmt.Fprintf(c.Status, "simulate: note: %s has the grades of %d of %s\n", c.Dir, p.reused, units.Plural(p.total, "submission"))
	}
	ctx, abort := context.WithCancelCause(ctx)
	defer abort(nil)
	var workers sync.WaitGroup
	for range min(c.Jobs, len(pending)) {
		workers.Go(func() {
			for i := range pending {
				var err error
				if grades[i], err = c.grade(ctx, &c.Submissions[i], keys[i], p); err != nil {
					abort(err)
					return
				}
				p.count()
			}
		})
	}
	workers.Wait()
	if err := context.Cause(ctx); errors.Is(err, context.Canceled) {
		return nil, c.interruption(p)
	} else if err != nil {
		return nil, err
	}
	sheet := newSheet(c.Assignment, grades)
	return sheet, c.writeReports(sheet)
}

// Confine sets Confinement, or says why the submissions cannot be confined.
func (c *Class) Confine() (err error) {
	var paths []string
	for _, s := range c.Submissions {
		if s.Problem == "" {
			paths = append(paths, s.file)
		}
	}
	if c.Folder != "" { // The originals of copies must be out of reach too.
		paths = append(paths, c.Folder)
	}
	c.Confinement, err = external.NewConfinement(paths)
	return err
}

// commonKey has what decides the outcomes of all submissions.
func (c *Class) commonKey() string {
	key := fmt.Sprint(c.Build, c.Assignment.Source.Text, c.Assignment.Scope, c.Search, c.ForAuthor, c.Confinement != nil)
	runs, _ := c.Assignment.Simulations()
	for i := range runs {
		key += runs[i].Identity()
	}
	return key
}

// feedbackFile names a file of the submission with an ID, within Class.Dir.
func feedbackFile(id, extension string) string { return feedbackDir + "/" + id + extension }

// readRecord returns the stored record of the submission with an ID, or nil.
func (c *Class) readRecord(id string) *record {
	var r record
	if !c.readJSON(feedbackFile(id, ".json"), &r) || r.Report == nil {
		return nil
	}
	return &r
}

// stored returns the outcome with a key, or nil.
func (c *Class) stored(s *Submission, key string) *outcome {
	if c.Dir == "" {
		return nil
	}
	r := c.readRecord(s.ID)
	if r == nil || r.Key != key || r.TimeLimit != 0 && r.TimeLimit < c.TimeLimit {
		return nil
	}
	for i := 0; c.Each != nil && i < len(r.Report.Properties); i++ {
		c.Each(r.Report.Properties[i])
	}
	return &r.outcome
}

// grade executes a submission, and stores its outcome. An error ends the whole command.
func (c *Class) grade(ctx context.Context, s *Submission, key string, p *progress) (*Grade, error) {
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	o, err := c.execute(ctx, s, p)
	if err != nil && c.Each == nil && ctx.Err() == nil && !errors.Is(err, errOverloaded) { // The cause may have passed.
		o, err = c.execute(ctx, s, p)
	}
	if ctx.Err() != nil && err != nil {
		return nil, ctx.Err()
	} else if err != nil {
		key, o = "", notTested(s, "not graded", s.withoutTemporary(err.Error())) // No key equals this one, so the next command tries again.
	}
	g := newGrade(c.Assignment, s, o)
	if err != nil {
		g.Status, g.Reason = NotGraded, g.Properties[0].Brief(reasonWidth)
	}
	if c.Dir == "" {
		return g, nil
	}
	text, err := json.Marshal(record{key, *o})
	if err == nil {
		err = c.write(map[string]string{feedbackFile(s.ID, ".txt"): g.feedback()})
	}
	if err == nil { // The record comes last, because it says that the submission is done.
		err = c.write(map[string]string{feedbackFile(s.ID, ".json"): string(text)})
	}
	return g, err
}

func (c *Class) execute(ctx context.Context, s *Submission, p *progress) (*outcome, error) {
	if s.Problem != "" {
		return nil, errors.New(s.Problem)
	}
	r := &request{Assignment: c.Assignment.Source, Search: c.Search, Submission: *s, Program: c.Program, ForAuthor: c.ForAuthor}
	r.Submission.Path = s.file
	r.File = external.Submission{Path: s.file, Name: s.ID, MaxMemory: memoryWithin(memlimit.Shared()), Confinement: c.Confinement}
	if !c.InPlace {
		r.File.Root, r.File.Files = s.root, s.files
	}
	o, err := r.execute(ctx, c.TimeLimit, func(m message) {
		if m.Status != "" {
			p.show(s, m.Status)
		} else if m.Result != nil && c.Each != nil {
			c.Each(s.resultWithoutTemporary(*m.Result))
		}
	})
	if err != nil {
		return nil, err
	}
	o.Reason, o.Conclusion = s.withoutTemporary(o.Reason), s.withoutTemporary(o.Conclusion)
	for i, result := range o.Report.Properties {
		o.Report.Properties[i] = s.resultWithoutTemporary(result)
	}
	return o, checkMemory(o, r.File.MaxMemory)
}

func (c *Class) interruption(p *progress) error {
	if p.total == 1 {
		return exit.Interrupted("interrupted")
	}
	advice := "use --out to make it resumable"
	if c.Dir != "" {
		advice = "repeat the command to resume"
	}
	return exit.Interrupted(fmt.Sprintf("interrupted after %d of %s: %s", p.reused+p.graded, units.Plural(p.total, "submission"), advice))
}

// progress shows how far the class is.
type progress struct {
	status        *pool.Status
	start         time.Time
	total, reused int

	mu     sync.Mutex
	graded int
}

func (p *progress) count() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.graded++
}

func (p *progress) show(s *Submission, status string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.total > 1 {
		status = fmt.Sprintf("%d of %d submissions", p.reused+p.graded, p.total)
		if left := pool.TimeLeft(time.Since(p.start), float64(p.graded)/float64(p.total-p.reused)); left > 0 {
			status += fmt.Sprintf(", about %v left", left.Round(10*time.Second))
		}
		status += fmt.Sprintf(", grading %.*s", layout.ScreenWidth/4, s.ID)
	}
	p.status.Show(status)
}
