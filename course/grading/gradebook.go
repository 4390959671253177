package grading

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"interleave/course/assignment"
	"interleave/internal/base/input"
	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/sheet"
	"interleave/reports/render/safecsv"
)

const (
	// maxGradebookBytes limits the bytes of a gradebook or a grading worksheet.
	maxGradebookBytes = 32 << 20
	// maxGradebookRows limits the rows of a gradebook or a grading worksheet.
	maxGradebookRows = 50_000
)

// A Gradebook is the table that a platform imports, before it has the points. The layouts are those that
// lib/gradebook_importer.rb reads in Canvas, and mod/assign/feedback/offline/importgradeslib.php in Moodle.
type Gradebook struct {
	head   [][]string
	rows   map[student][][]string // a group has several
	column int                    // of the points
	// maxPoints is that of the platform, to which the points are scaled, or 0 if it is unknown.
	maxPoints    float64
	decimalComma bool
}

// OpenGradebook sets Gradebook if the platform of the submissions can import their grades, and returns notes for the user. path
// names Canvas's export of its gradebook or Moodle's grading worksheet, and column an assignment in the former. Both may be "".
func (c *Class) OpenGradebook(path, column string) (notes []string, err error) {
	var students []student
	for _, s := range c.Submissions {
		students = append(students, s.student)
	}
	switch platform := c.platform(); {
	case platform == anonymousCanvas:
		return []string{"Canvas imports no grades while its students are anonymous: enter those of " + csvFile + " in SpeedGrader"}, nil
	case platform == moodle && path == "":
		return []string{"to get a file that Moodle imports, add --gradebook with the assignment's grading worksheet"}, nil
	case platform == "" && path != "":
		return nil, fmt.Errorf("the submissions have no IDs by which to find them in %s: want the export of Canvas or Moodle, with its names unchanged", path)
	case platform == "":
		return nil, nil
	case path == "":
		c.Gradebook = plainCanvasGradebook(students, cmp.Or(column, c.Assignment.Title, stem(cmp.Or(c.Assignment.Source.Name, "Protocol"))))
	default:
		if c.Gradebook, err = c.readGradebook(path, column, students); err != nil {
			return nil, err
		}
	}
	var missing []string
	for _, s := range c.Submissions {
		// A number that several names share is no student's ID, but perhaps that of a quiz or a year.
		isShared := slices.ContainsFunc(students, func(other student) bool { return other.id == s.student.id && other != s.student })
		if isShared || c.Gradebook.rows[s.student] == nil {
			delete(c.Gradebook.rows, s.student)
			missing = append(missing, s.Name)
		}
	}
	if len(missing) == len(students) && path == "" {
		c.Gradebook = nil
		return []string{"there is no file to import, because the students share their IDs"}, nil
	} else if len(missing) == len(students) {
		return nil, fmt.Errorf("%s has none of the students, such as %s: want the file of the same course and assignment", path, missing[0])
	} else if missing != nil {
		notes = append(notes, importFile+" leaves out those who are excused, or have no row of their own in the gradebook: "+strings.Join(missing, ", "))
	}
	if _, total := assignment.Score(c.Assignment.Items(nil)); c.Gradebook.maxPoints != 0 && c.Gradebook.maxPoints != total {
		notes = append(notes, fmt.Sprintf("%s scales the %s points to the gradebook's %s", importFile, number(total), number(c.Gradebook.maxPoints)))
	}
	return notes, nil
}

// platform returns that of the export, or "". The submissions of an export come first.
func (c *Class) platform() Platform { return c.Submissions[0].student.platform }

func (c *Class) readGradebook(path, column string, students []student) (g *Gradebook, _ error) {
	text, err := input.ReadFile(path, maxGradebookBytes)
	if err != nil {
		return nil, err
	}
	t, err := sheet.Read(string(text), maxGradebookRows, func(cell string) bool { return cell == "ID" || cell == "Identifier" })
	if err == nil && c.platform() == moodle {
		g, err = moodleGradebook(t, students)
	} else if err == nil && column != "" {
		g, err = canvasGradebook(t, students, column)
	} else if err == nil {
		g, err = canvasGradebook(t, students, "", c.Assignment.Title, stem(filepath.Base(c.Assignment.Source.Name)))
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return g, nil
}

// write writes the rows of those who have a grade. An empty cell would erase a grade that was entered by hand.
func (g *Gradebook) write(w io.Writer, grades []*Grade) error {
	out := safecsv.NewWriter(w)
	for _, row := range g.head {
		out.Write(row)
	}
	for _, grade := range grades {
		if grade.Status == NotGraded {
			continue
		}
		points := grade.Points
		if g.maxPoints != 0 && grade.MaxPoints != 0 {
			points = min(assignment.Rounded(points*g.maxPoints/grade.MaxPoints), g.maxPoints)
		}
		for _, row := range g.rows[grade.student] {
			if row[g.column] = number(points); g.decimalComma {
				row[g.column] = strings.Replace(row[g.column], ".", ",", 1)
			}
			out.Write(row)
		}
	}
	return out.Flush()
}

// plainCanvasGradebook has no row of points possible, because importing one would change the weight of the assignment.
func plainCanvasGradebook(students []student, title string) *Gradebook {
	head := []string{"Student", "ID", "SIS User ID", "SIS Login ID", "Section", title}
	g := &Gradebook{head: [][]string{head}, rows: map[student][][]string{}, column: len(head) - 1}
	for _, s := range students {
		if s.platform == canvas {
			g.rows[s] = [][]string{{s.name, s.id, "", "", "", ""}}
		}
	}
	return g
}

var canvasAssignment = lazyregexp.New(`^(.*) \(\d+\)$`)

// canvasGradebook keeps the columns that identify a student, and that of the assignment with one of the titles. The title ""
// stands for the only assignment.
func canvasGradebook(t *sheet.Table, students []student, titles ...string) (*Gradebook, error) {
	headings := t.Header.Cells
	id, section := slices.Index(headings, "ID"), slices.Index(headings, "Section")
	possible := slices.IndexFunc(t.Rows, func(row sheet.Row) bool { return row.Cells[0] == "Points Possible" })
	if id < 0 || section < id || possible < 0 {
		return nil, errors.New("it lacks the column ID, a later column Section, or the row Points Possible: want the export of the course's gradebook in Canvas")
	}
	all := matching(headings[section:], canvasAssignment().MatchString)
	chosen := matching(all, func(heading string) bool {
		return slices.ContainsFunc(titles, func(title string) bool {
			return title == "" && len(all) == 1 || title == heading || folded(title) == folded(canvasAssignment().ReplaceAllString(heading, "$1"))
		})
	})
	if len(chosen) != 1 {
		return nil, fmt.Errorf("%d of its assignments have the title %q: want --column with one of %q", len(chosen), cmp.Or(titles...), all)
	}
	column := slices.Index(headings, chosen[0])
	kept := func(cells []string) []string { return append(slices.Clone(cells[:section+1]), cells[column]) }
	g := &Gradebook{rows: map[student][][]string{}, column: section + 1, maxPoints: numberIn(t, t.Rows[possible], column)}
	if g.maxPoints < 0 {
		return nil, fmt.Errorf("row %d: %q is not allowed as the points possible: want a number", t.Rows[possible].Number, t.Rows[possible].Cells[column])
	}
	g.head = [][]string{kept(headings), kept(t.Rows[possible].Cells)}
	g.head[1][g.column] = number(g.maxPoints)
	byID := map[string][][]string{}
	for _, row := range t.Rows {
		if isExcused := strings.EqualFold(row.Cells[column], "EX"); !isExcused {
			byID[row.Cells[id]] = [][]string{kept(row.Cells)}
		}
	}
	for _, s := range students {
		if s.platform == canvas {
			g.rows[s] = byID[s.id]
		}
	}
	return g, nil
}

var (
	participant = lazyregexp.New(`^\D+(\d+)$`)
	timeOrNever = lazyregexp.New(`^'?-$|\d:\d\d|\d{4}.*\d[.h]\d\d`)
)

// moodleGradebook finds the columns of a worksheet by their order and their cells, because the headings are translated:
//
//	identifier, name …, status, [group], [marker], grade, maximum grade, …, [online text], last modified (grade), [feedback]
//
// It leaves out the feedback, which an import would replace, and the students' text.
func moodleGradebook(t *sheet.Table, students []student) (*Gradebook, error) {
	all := func(holds func(sheet.Row) bool) bool {
		return !slices.ContainsFunc(t.Rows, func(row sheet.Row) bool { return !holds(row) })
	}
	maximum, modified := 0, 0
	for i := 3; i < len(t.Header.Cells); i++ {
		if all(func(row sheet.Row) bool {
			return numberIn(t, row, i) > 0 && row.Cells[i] == t.Rows[0].Cells[i] && (row.Cells[i-1] == "" || numberIn(t, row, i-1) >= 0)
		}) {
			maximum = i
		} else if all(func(row sheet.Row) bool { return timeOrNever().MatchString(row.Cells[i]) }) {
			modified = i
		}
	}
	if i := slices.Index(t.Header.Cells, "Last modified (grade)"); i >= 0 { // Its cells may have been cleared.
		modified = i
	}
	if maximum == 0 || modified < maximum || !all(func(row sheet.Row) bool { return participant().MatchString(row.Cells[0]) }) {
		return nil, errors.New("it lacks the identifiers, the maximum grade or the time of the last grade: want the grading worksheet of an assignment in Moodle that is graded in points")
	}
	kept := func(cells []string) []string { return append(slices.Clone(cells[:maximum+1]), cells[modified]) }
	g := &Gradebook{
		head: [][]string{kept(t.Header.Cells)}, rows: map[student][][]string{}, column: maximum - 1,
		maxPoints: numberIn(t, t.Rows[0], maximum), decimalComma: strings.Contains(t.Rows[0].Cells[maximum], ","),
	}
	byID, byGroup := map[string][][]string{}, map[string][][]string{}
	for _, row := range t.Rows {
		byID[participant().FindStringSubmatch(row.Cells[0])[1]] = [][]string{kept(row.Cells)}
		for _, group := range row.Cells[max(2, g.column-2):g.column] {
			byGroup[folded(group)] = append(byGroup[folded(group)], kept(row.Cells))
		}
	}
	delete(byGroup, "")
	// The folder of a group has the ID of the group, which may also be that of some participant.
	hasGroups := slices.ContainsFunc(students, func(s student) bool { return byGroup[folded(s.name)] != nil })
	for _, s := range students {
		hasNamesake := func(other student) bool { return other != s && folded(other.name) == folded(s.name) }
		if !hasGroups {
			g.rows[s] = byID[s.id]
		} else if !slices.ContainsFunc(students, hasNamesake) {
			g.rows[s] = byGroup[folded(s.name)]
		}
	}
	return g, nil
}

// numberIn returns the number in a cell, or -1.
func numberIn(t *sheet.Table, row sheet.Row, column int) float64 {
	text, _ := t.Number(row.Cells[column], column, sheet.Scaled) // An ambiguous number gives no text.
	if x, err := strconv.ParseFloat(text, 64); err == nil && x < 1e9 {
		return x
	}
	return -1
}

// folded returns the letters and digits of a name, which are all that survives in the name of a file.
func folded(name string) string {
	isOther := func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsDigit(c) }
	return strings.Join(strings.FieldsFunc(strings.ToLower(norm.NFC.String(name)), isOther), "")
}
