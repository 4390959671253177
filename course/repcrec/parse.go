package repcrec

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"interleave/internal/base/input"
)

const (
	maxInstructions = 10_000 // in a file
	maxTransactions = 100    // in a test
)

// A File is a parsed test file.
type File struct {
	tests   []test
	prose   []int // lines outside comments and trailers that were ignored
	waitDie bool  // the text mentions wait-die
}

// A LineError is a mistake on one line of a file.
type LineError struct {
	Line int // from 1
	Err  error
}

// Error returns the mistake after the number of its line.
func (e *LineError) Error() string { return fmt.Sprintf("line %d: %v", e.Line, e.Err) }

// A test starts from the initial database.
type test struct {
	name         string // from its heading, if it has one
	instructions []instruction
}

var (
	comment = regexp.MustCompile(`(?s)/\*.*?\*/|(?://|#)[^\n]*`)
	heading = regexp.MustCompile(`(?i)^\W*test[ _-]*(?:case)?[ #]*(\d{1,9}(?:[._]\d{1,9})?[a-z]?)\b(.*)`)
	rule    = regexp.MustCompile(`^(?:===|---|\*\*\*)`)
	call    = regexp.MustCompile(`^(\w+)\s*\(([^()]*)\)`)
	bare    = regexp.MustCompile(`(?i)^(dump|querystate)()\s*(?:$|;|\.$)`) // a call without parentheses
	remark  = regexp.MustCompile(`^(?:-+>|=+>|[-→—–]+)[\s;,]*`)
	lineEnd = regexp.MustCompile(`^(?:$|%|--(?:$|[^->]))`)
	// attempt matches a line that was meant as an instruction, and so must not pass for prose.
	attempt = regexp.MustCompile(`(?i)^\w+\(|\b(?:begin|beginRO|R|W|end|fail|recover|dump)\s*[(\[]|` +
		`^(?:begin|beginRO|R|W|read|write|end|commit|abort|fail|recover|dump)(?:\W+[tx]?\d+)*\W*$`)
	waitDie = regexp.MustCompile(`(?i)\bwait[- ]?die\b`)
)

// plainLines returns the lines of text, with and without comments.
func plainLines(text string) (lines, code []string) {
	text = input.Plain(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text))
	stripped := comment.ReplaceAllStringFunc(text, func(c string) string {
		return " " + strings.Repeat("\n", strings.Count(c, "\n"))
	})
	return strings.Split(text, "\n"), strings.Split(stripped, "\n")
}

// Parse reads a file of one or more tests.
func Parse(text string) (*File, error) {
	f := &File{waitDie: waitDie.MatchString(text)}
	lines, code := plainLines(text)
	sections := []test{{}}
	trailer, count := false, 0 // a trailer is the expected output, below a rule
	for i, line := range code {
		line = strings.TrimSpace(line)
		if m := heading.FindStringSubmatch(lines[i]); m != nil {
			sections = startSection(sections, "Test "+m[1], strings.Trim(m[2], " \t.:=-*/") == "")
			if trailer = false; heading.MatchString(line) {
				continue
			}
		}
		list, err := parseLine(i+1, line)
		switch {
		case strings.Contains(line, "/*"):
			return nil, &LineError{i + 1, errors.New("unclosed comment: want */")}
		case rule.MatchString(line):
			trailer = true
			sections = startSection(sections, "", false)
		case err == nil:
			last := &sections[len(sections)-1]
			last.instructions = append(last.instructions, list...)
			trailer = trailer && len(list) == 0
			if count += len(list); count > maxInstructions {
				return nil, &LineError{i + 1, fmt.Errorf("too many instructions: want at most %d in a file", maxInstructions)}
			}
		case trailer && !instructionStart.MatchString(line):
		case !trailer && attempt.MatchString(line):
			return nil, &LineError{i + 1, err}
		default:
			f.prose = append(f.prose, i+1)
		}
	}
	if count == 0 {
		return nil, errors.New("no instructions: want a RepCRec test such as begin(T1); W(T1,x2,5); end(T1); dump()")
	}
	f.tests = joinSections(sections)
	return f, f.checkSize()
}

// parseLine parses a line without comments. Text after an arrow or a dash is a remark, unless it is
// another call.
func parseLine(number int, line string) ([]instruction, error) {
	var list []instruction
	for {
		line = strings.TrimLeft(line, " \t;,.")
		if lineEnd.MatchString(line) {
			return list, nil
		}
		if lead := remark.FindString(line); lead != "" {
			if line = line[len(lead):]; !call.MatchString(line) {
				return list, nil
			}
		}
		m := call.FindStringSubmatch(line)
		if m == nil {
			m = bare.FindStringSubmatch(line)
		}
		if m == nil {
			return nil, fmt.Errorf("unexpected %.40q: want an instruction such as W(T1,x4,44), or // before a comment", line)
		}
		in, err := parseInstruction(number, m[1], m[2])
		if err != nil {
			return nil, err
		}
		in.written = m[0]
		list, line = append(list, in), line[len(m[0]):]
	}
}

// startSection starts the section below a heading or a rule, or names the last one if that is empty.
// A name replaces an earlier one only if it is alone on its line, since the description of a test
// may begin a line with the name of another.
func startSection(sections []test, name string, alone bool) []test {
	last := &sections[len(sections)-1]
	if len(last.instructions) > 0 {
		return append(sections, test{name: name})
	}
	if last.name == "" || alone {
		last.name = name
	}
	return sections
}

// joinSections returns the tests. A section is a new test if it begins a transaction of the previous
// test again, or if its heading has a new number and it continues no transaction of that test.
// Instructions without transactions above the first heading belong to its test.
func joinSections(sections []test) []test {
	var tests []test
	earlier, named := map[string]bool{}, map[string]bool{"": true}
	for _, s := range sections {
		own := map[string]bool{}
		reuses, continues := false, false
		for _, in := range s.instructions {
			if in.begins() {
				own[in.txn], reuses = true, reuses || earlier[in.txn]
			}
			continues = continues || earlier[in.txn] && !own[in.txn]
		}
		switch {
		case len(s.instructions) == 0:
		case len(tests) == 1 && tests[0].name == "" && !slices.ContainsFunc(tests[0].instructions, func(in instruction) bool { return in.txn != "" }):
			tests[0], earlier = test{s.name, append(tests[0].instructions, s.instructions...)}, own
		case tests == nil || reuses || !named[s.name] && !continues:
			tests, earlier = append(tests, s), own
		default:
			last := &tests[len(tests)-1]
			last.instructions = append(last.instructions, s.instructions...)
			maps.Copy(earlier, own)
		}
		named[s.name] = true
	}
	return tests
}

func (f *File) checkSize() error {
	for _, t := range f.tests {
		count := 0
		for _, in := range t.instructions {
			if !in.begins() {
				continue
			}
			if count++; count > maxTransactions {
				return &LineError{in.line, fmt.Errorf("too many transactions: want at most %d in a test", maxTransactions)}
			}
		}
	}
	return nil
}
