package labs

import (
	"cmp"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"maps"
	"os"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/input/yamlfile"
	"interleave/internal/base/names"
)

// shipped are the labs that come with the program.
//
//go:embed */lab.yaml */*.sql
var shipped embed.FS

const fileName = "lab.yaml"

// Lab is a question with the cases that answer it.
type Lab struct {
	Name     string   `yaml:"-"`
	Question string   `yaml:"question"`
	Why      string   `yaml:"why"`
	Source   string   `yaml:"source"`
	Columns  []Column `yaml:"columns"`
	// Run are settings that all cases with a run share.
	Run map[string]string `yaml:"run"`
	// Brief has each case with steps report only whether an anomaly happens.
	Brief bool   `yaml:"brief"`
	Cases []Case `yaml:"cases"`
	// Show is the default for Case.Show.
	Show string `yaml:"show"`
	// Tables selects the results to print. The default is one table with a summary of each case.
	Tables []Table `yaml:"tables"`
	// LockMatrix adds the lock manager's compatibility matrix to the output.
	LockMatrix bool `yaml:"lock-matrix"`
	// Predict is nil if the lab has no multiple-choice question.
	Predict *Prediction `yaml:"predict"`

	files fs.FS
}

// Table is a table of results, with a row for each case to which one of its values applies.
type Table struct {
	Title string `yaml:"title"`
	// Values has an entry "VALUE [ARGUMENT] [as HEADING]" for each column of the table.
	Values []string `yaml:"values"`
}

// Column is a protocol, or its parameters, under which all cases are run.
type Column struct {
	Name     string            `yaml:"name"`
	Protocol string            `yaml:"protocol"`
	Param    map[string]string `yaml:"param"`
}

// Case is one thing that is tried.
type Case struct {
	Name     string            `yaml:"name"`
	Steps    string            `yaml:"steps"`
	Schedule string            `yaml:"schedule"`
	Run      map[string]string `yaml:"run"`
	Show     string            `yaml:"show"`
	Saw      string            `yaml:"saw"` // the session whose answers matter
	Protocol string            `yaml:"protocol"`
	Param    map[string]string `yaml:"param"`
	Measured []string          `yaml:"measured"` // by column
}

// Names returns the labs that come with the program, sorted.
func Names() []string {
	folders, err := shipped.ReadDir(".")
	if err != nil {
		panic("labs: " + err.Error())
	}
	var all []string
	for _, f := range folders {
		all = append(all, f.Name())
	}
	return all
}

// Open returns the lab of that name or, where the name is that of a folder with a lab.yaml, the
// one there.
func Open(name string) (*Lab, error) {
	files := os.DirFS(name)
	_, err := fs.Stat(files, fileName)
	if err != nil {
		name = input.Choice(name, Names())
	}
	switch {
	case slices.Contains(Names(), name):
		if files, err = fs.Sub(shipped, name); err != nil {
			return nil, err
		}
	case err != nil:
		hint := names.Suggestion(name, Names())
		return nil, fmt.Errorf("lab %q: not found%s: want a directory with a %s, or one of %s", name, hint, fileName, strings.Join(Names(), ", "))
	}
	l := &Lab{Name: name, files: files}
	if err := l.read(); err != nil {
		return nil, fmt.Errorf("lab %s: %w", name, err)
	}
	if err := l.check(); err != nil {
		return nil, fmt.Errorf("lab %s: %s: %w", name, fileName, err)
	}
	return l, nil
}

func (l *Lab) read() error {
	f, err := l.files.Open(fileName)
	if err != nil {
		return err
	}
	defer f.Close()
	text, err := input.Read(fileName, f, yamlfile.MaxBytes)
	if err != nil {
		return err
	}
	return yamlfile.Unmarshal(fileName, text, l)
}

func (l *Lab) check() error {
	if l.Question == "" || len(l.Cases) == 0 {
		return errors.New("want a question and cases")
	}
	if len(l.Columns) == 0 {
		l.Columns = []Column{{}}
	}
	for i := range l.Cases {
		c := &l.Cases[i]
		c.Show = cmp.Or(c.Show, l.Show)
		kinds := 0
		for _, given := range []bool{c.Steps != "", c.Schedule != "", c.Run != nil} {
			if given {
				kinds++
			}
		}
		if c.Name == "" || kinds != 1 {
			return fmt.Errorf("case %d: want a name and one of steps, schedule or run", i+1)
		}
		c.Name = strings.ReplaceAll(strings.TrimSpace(c.Name), "\n", " ") // it is a table cell
		if n := len(c.Measured); n > 0 && n != len(l.Columns) {
			return fmt.Errorf("case %s: measured has %d values: want %d, one per column", c.Name, n, len(l.Columns))
		}
	}
	for i, t := range l.Tables {
		if _, err := t.selectors(); err != nil {
			return fmt.Errorf("table %d: %w", i+1, err)
		}
	}
	if l.Predict != nil {
		var titles []string
		for c, column := range l.variants() {
			titles = append(titles, title(c.Name, column.Name))
		}
		if err := l.Predict.parse(titles); err != nil {
			return fmt.Errorf("predict: %w", err)
		}
	}
	return nil
}

// variants yields each case with each column, in the order of the outcomes.
func (l *Lab) variants() iter.Seq2[*Case, *Column] {
	return func(yield func(*Case, *Column) bool) {
		for i := range l.Cases {
			for j := range l.Columns {
				if !yield(&l.Cases[i], &l.Columns[j]) {
					return
				}
			}
		}
	}
}

// title names a case in a column.
func title(caseName, columnName string) string {
	if columnName == "" {
		return caseName
	}
	return caseName + ", " + columnName
}

// protocol returns the name of the protocol under which the case runs in a column.
func (c *Case) protocol(column *Column) string { return cmp.Or(c.Protocol, column.Protocol, usual) }

// params merges the case's protocol parameters over those of a column.
func (c *Case) params(column *Column) map[string]string {
	all := map[string]string{}
	maps.Copy(all, column.Param)
	maps.Copy(all, c.Param)
	return all
}

// Copy writes the lab's files into a new directory.
func (l *Lab) Copy(folder string) error {
	if _, err := os.Stat(folder); err == nil {
		return fmt.Errorf("copy: %s already exists: want a new directory", folder)
	}
	return os.CopyFS(folder, l.files)
}
