package cli

import (
	"cmp"
	"errors"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"interleave/course/assignment"
	"interleave/course/grading"
	"interleave/experiments/prototest"
	"interleave/internal/base/input"
	"interleave/internal/base/protofile"
	"interleave/sim/pool"
)

// gradingFlags are those of simulate test that apply only if it grades.
type gradingFlags struct {
	assignment        string
	out               string
	gradebook, column string
	jobs              int
	timeLimit         time.Duration
	unconfined        bool
}

const (
	testFormatCSV        = "csv"
	testFormatGradescope = "gradescope"
)

func (f *gradingFlags) define(c *cobra.Command) {
	textVar(c, &f.assignment, "assignment", "a YAML file, or one of "+strings.Join(assignment.Names(), ", "),
		"grade by the assignment (rubric) in this `file`, or by one that simulate list assignments shows")
	outputVar(c, &f.out, "out", directoryOutput, "save the grades, an HTML report and each student's feedback in this `directory`; repeating the command grades only what is missing or has changed")
	textVar(c, &f.gradebook, "gradebook", "a CSV file", "take the roster of import.csv from this `file`: Moodle's grading worksheet, or the export of Canvas's gradebook")
	textVar(c, &f.column, "column", "the title of an assignment", "the assignment's `title` in Canvas, if it differs from that in --assignment")
	jobsVar(c, &f.jobs, "submissions")
	c.Flags().BoolVar(&f.unconfined, "unconfined", false, "let submissions run with your rights, so that they can read your files, copy each other and change the grades")
	f.timeLimit = 5 * time.Minute
	parse := func(s string) (time.Duration, bool) {
		d, err := time.ParseDuration(input.Duration(s))
		return d, err == nil && d > 0
	}
	c.Flags().Var(&scalarFlag[time.Duration]{&f.timeLimit, "duration", "a positive duration, such as 90s", parse}, "time-limit", "timeout: fail a submission whose grading takes longer than this `duration`, not counting its waits for a CPU")
}

func isDirectory(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// isFolder reports whether the argument of simulate test is a directory or an archive. A bare name is first that of a protocol.
func isFolder(arg string) bool {
	return (isDirectory(arg) || grading.IsArchive(arg)) && (protofile.IsPath(arg) || !isRegistered(arg))
}

// grades reports whether the command grades, and does not only test.
func (cmd *testCommand) grades(c *cobra.Command, arg string) bool {
	return isFolder(arg) || cmd.format == testFormatCSV || cmd.format == testFormatGradescope || len(givenFlags(c, "out", "time-limit", "gradebook", "column")) > 0 ||
		cmd.grading.assignment != "" && cmd.only == ""
}

// gradeAndExplain answers any error with a result for Gradescope that has the reason, and no score.
func (cmd *testCommand) gradeAndExplain(c *cobra.Command, arg string) error {
	sheet, err := cmd.grade(c, arg)
	if sheet == nil && cmd.format == testFormatGradescope {
		return cmp.Or(cmd.env.showJSON("test", grading.NotGradedOnGradescope(err.Error())), err)
	}
	return err
}

// grade returns the sheet that it has shown, or else an error.
func (cmd *testCommand) grade(c *cobra.Command, arg string) (*grading.Sheet, error) {
	env, isClass := cmd.env, isFolder(arg) && cmd.format != testFormatGradescope
	if given := givenFlags(c, "only", "param"); len(given) > 0 {
		return nil, badf("%s: does not apply to grading, which tests all properties with the default parameters: want a single protocol that is not graded", given[0])
	}
	class := &grading.Class{
		Search: cmd.search(), ForAuthor: !isFolder(arg), Jobs: cmd.grading.jobs, TimeLimit: cmd.grading.timeLimit, Dir: cmd.grading.out,
		Program: env.program.invocation,
	}
	var err error
	if class.Assignment, err = cmd.readAssignment(); err != nil {
		return nil, badf("assignment: %w", err)
	}
	var staging grading.Staging
	defer staging.Close()
	if class.Submissions, err = cmd.findSubmissions(&staging, arg, isClass); err != nil {
		return nil, err
	}
	if isClass {
		class.Folder = arg
	}
	if err := cmd.openGradebook(class); err != nil {
		return nil, badf("gradebook: %w", err)
	}
	if err := cmd.confine(class, arg); err != nil {
		return nil, err
	}
	if class.Dir != "" {
		if class.Build, err = buildID(); err != nil {
			return nil, err
		}
	}
	class.Status = pool.NewStatus(env.err)
	if !isClass {
		class.Each = func(r prototest.Result) { cmd.showResult(class.Status, r) }
	}
	env.setGracePeriod(reportGrace)
	sheet, err := class.Grade(c.Context())
	class.Status.Stop()
	if sheet == nil {
		return nil, err
	}
	if errShow := cmd.showSheet(sheet, isClass); errShow != nil {
		return nil, errShow
	}
	if err == nil && class.Dir != "" && cmd.format == "text" {
		env.show("\n" + class.Saved())
	}
	return sheet, err
}

func (cmd *testCommand) openGradebook(class *grading.Class) error {
	if class.Dir == "" {
		if cmd.grading.gradebook != "" {
			return errors.New("the file to import needs a directory: want --out as well")
		}
		return nil
	}
	notes, err := class.OpenGradebook(cmd.grading.gradebook, cmd.grading.column)
	for _, text := range notes {
		cmd.env.note(text)
	}
	return err
}

// confine decides what the submissions may do. A file that is named, and not graded for the record, is the user's own.
func (cmd *testCommand) confine(class *grading.Class, arg string) error {
	class.InPlace = !isFolder(arg) && class.Dir == "" && cmd.format != testFormatGradescope
	if class.InPlace || class.Submissions[0].Registered || cmd.grading.unconfined {
		return nil
	}
	switch err := class.Confine(); {
	case err == nil:
	case len(class.Submissions) == 1:
		cmd.env.note("the submission runs with your rights: " + err.Error())
	default:
		return badf("submissions: %s has %d, which could read your files and change each other's grades, because %w: "+
			"want a container for each, or --unconfined to accept that", arg, len(class.Submissions), err)
	}
	return nil
}

func (cmd *testCommand) readAssignment() (_ *assignment.Assignment, err error) {
	var source assignment.Source
	if cmd.grading.assignment != "" {
		if source, err = assignment.Open(cmd.grading.assignment); err != nil {
			return nil, err
		}
	}
	source.Flags = cmd.scope
	a, err := source.Parse()
	if err != nil {
		return nil, err
	}
	_, notes := a.Simulations()
	for _, text := range notes {
		cmd.env.note("run: " + text)
	}
	return a, nil
}

func (cmd *testCommand) findSubmissions(staging *grading.Staging, arg string, isClass bool) ([]grading.Submission, error) {
	switch {
	case !isFolder(arg) && !isProtocolFile(arg):
		return []grading.Submission{grading.Registered(arg)}, nil
	case !isClass:
		s, err := staging.Single(arg)
		if err != nil {
			return nil, badf("protocol: %w: want a file such as simulate new writes, or a folder", err)
		}
		return []grading.Submission{s}, nil
	}
	all, ignored, err := staging.InFolder(arg, cmd.grading.out)
	if err != nil {
		return nil, badf("submissions: %w", err)
	}
	if ignored != nil {
		cmd.env.note("these files are not protocols, and are not graded: " + strings.Join(ignored, ", "))
	}
	if all == nil {
		return nil, badf("submissions: %s has none: want the export of Canvas or Moodle, or a .py, .java or .cpp file, an archive or a directory for each student", arg)
	}
	return all, nil
}

func (cmd *testCommand) showSheet(sheet *grading.Sheet, isClass bool) error {
	env, first := cmd.env, sheet.Grades[0]
	switch {
	case first.Status == grading.NotGraded && !isClass:
		return badf("%s", first.Properties[0].Detail)
	case sheet.Count(grading.NotGraded) > 0:
		env.exitCode = exitBadInput
	case sheet.Count(grading.Failed) > 0:
		env.fail()
	}
	switch {
	case cmd.format == testFormatCSV:
		return sheet.WriteCSV(env.out)
	case cmd.format == testFormatGradescope:
		return env.showJSON("test", first.Gradescope())
	case cmd.format == "json" && isClass:
		return env.showJSON("test", sheet)
	case cmd.format == "json":
		return env.showJSON("test", first)
	case isClass:
		env.show(sheet.Text(env.terminal.width))
	default:
		env.show(first.Conclusion())
	}
	return nil
}
