package testbed

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/names"
)

// macro is a #define.
type macro struct {
	body     string
	line     int
	function bool // it has parameters, so it is never expanded
	used     bool
	tested   bool // a condition has expanded it
}

// preprocessor executes the directives of a C header. Names are converted to upper case. It opens no other file.
type preprocessor struct {
	macros map[string]*macro
	// anywhere holds every name that the file defines, including in later lines and in skipped branches.
	anywhere map[string]bool
	// variables are the C++ variables that the header initializes. They are not read.
	variables []string
	includes  bool // an active line includes another file of the project
	// earlyLine is the first condition that compares two constants before their definitions, or 0.
	earlyLine int

	branches []branch
	line     int // of the current directive
	budget   int // tokens that may still be expanded
}

// branch is the state of an open #if.
type branch struct {
	line    int
	active  bool // the current branch applies
	decided bool // no later branch can apply
	inElse  bool
}

// directive is a logical line that begins with #, or else initializes the variable rest and has no name.
type directive struct {
	name, rest string
	line       int
}

// expansionBudget limits the work on macros that expand exponentially.
const expansionBudget = 100_000

var (
	directiveLine = lazyregexp.New(`^\s*#\s*([A-Z]+)(.*)`)
	variableLine  = lazyregexp.New(`^\s*(?:[\w:]+[\s*&]+)+([A-Z_]\w*)(?:\[\w*\])?\s*=`)
	macroName     = lazyregexp.New(`^[A-Z_]\w*`)
)

// preprocess returns the macros that are defined at the end of a header. With an error, the result has its line.
func preprocess(directives []directive) (*preprocessor, error) {
	p := &preprocessor{macros: map[string]*macro{}, anywhere: map[string]bool{}, budget: expansionBudget}
	for _, d := range directives {
		if d.name == "DEFINE" {
			p.anywhere[macroName().FindString(d.rest)] = true
		}
	}
	for _, d := range directives {
		p.line = d.line
		if err := p.execute(d); err != nil {
			return p, err
		}
	}
	if n := len(p.branches); n > 0 {
		p.line = p.branches[n-1].line
		return p, errors.New("#if does not end: want #endif")
	}
	p.line = 0
	return p, nil
}

// clone returns a copy whose macros a conversion may mark and redefine.
func (p *preprocessor) clone() *preprocessor {
	c := *p
	c.macros = make(map[string]*macro, len(p.macros))
	for name, m := range p.macros { // order: each macro is copied independently
		c.macros[name] = new(*m)
	}
	return &c
}

// splitDirectives joins continued lines, removes comments and keeps only the letters and hyphens of strings.
// openComment is the line of a comment that does not end, or 0.
func splitDirectives(text string) (directives []directive, openComment int) {
	var logical strings.Builder
	line, first := 1, 1
	var inComment, inLineComment, inString bool
	text += "\n\n"
	for i := 0; i < len(text)-1; i++ {
		switch c, pair := text[i], text[i:i+2]; {
		case pair == "\\\n":
			i++
			line++
		case c == '\n' && inComment:
			line++
		case c == '\n':
			if m := directiveLine().FindStringSubmatch(logical.String()); m != nil {
				directives = append(directives, directive{m[1], strings.TrimSpace(m[2]), first})
			} else if m := variableLine().FindStringSubmatch(logical.String()); m != nil {
				directives = append(directives, directive{"", m[1], first})
			}
			logical.Reset()
			line++
			first, inLineComment, inString = line, false, false
		case inLineComment:
		case inComment:
			if pair == "*/" {
				i++
				inComment, openComment = false, 0
			}
		case inString && c == '\\':
			i++
		case c == '"':
			inString = !inString
			logical.WriteByte(c)
		case inString && c != '-' && (c < 'A' || c > 'Z'):
		case pair == "//":
			inLineComment = true
		case pair == "/*":
			i++
			inComment, openComment = true, line
			logical.WriteByte(' ')
		default:
			logical.WriteByte(c)
		}
	}
	if m := directiveLine().FindStringSubmatch(logical.String()); m != nil { // the file ends in a backslash
		directives = append(directives, directive{m[1], strings.TrimSpace(m[2]), first})
	}
	return directives, openComment
}

func (p *preprocessor) active() bool {
	return len(p.branches) == 0 || p.branches[len(p.branches)-1].active
}

func (p *preprocessor) execute(d directive) error {
	switch d.name {
	case "IF", "IFDEF", "IFNDEF":
		p.branches = append(p.branches, branch{line: d.line, decided: !p.active()})
		return p.enterBranch(d)
	case "ELIF", "ELIFDEF", "ELIFNDEF", "ELSE", "ENDIF":
		n := len(p.branches)
		if n == 0 || d.name != "ENDIF" && p.branches[n-1].inElse {
			return fmt.Errorf("#%s is out of place: want an open #if before it", strings.ToLower(d.name))
		}
		if d.name == "ENDIF" {
			p.branches = p.branches[:n-1]
			return nil
		}
		return p.enterBranch(d)
	}
	if !p.active() {
		return nil
	}
	name := macroName().FindString(d.rest)
	switch d.name {
	case "DEFINE":
		if name == "" {
			return errors.New("#define has no name: want #define NAME VALUE")
		}
		body := d.rest[len(name):]
		p.macros[name] = &macro{body: strings.TrimSpace(body), line: d.line, function: strings.HasPrefix(body, "(")}
	case "":
		p.variables = append(p.variables, name)
	case "UNDEF":
		delete(p.macros, name)
	case "INCLUDE":
		p.includes = p.includes || !strings.HasPrefix(d.rest, "<")
	case "ERROR":
		return errors.New("#error is reached, so the testbed would not compile: want a configuration that avoids it")
	default:
		if names.Misspells(d.name, "define") {
			return fmt.Errorf("#%s is unknown: want #define", strings.ToLower(d.name))
		}
	}
	return nil
}

// enterBranch decides whether the lines after #if, #elif or #else apply.
func (p *preprocessor) enterBranch(d directive) error {
	b := &p.branches[len(p.branches)-1]
	b.active, b.inElse = false, d.name == "ELSE"
	switch defined := p.macros[macroName().FindString(d.rest)] != nil; {
	case b.decided:
		return nil
	case b.inElse:
		b.active = true
	case strings.HasSuffix(d.name, "NDEF"):
		b.active = !defined
	case strings.HasSuffix(d.name, "DEF"):
		b.active = defined
	default:
		v, err := p.evaluate(d.rest, true)
		if err != nil {
			return fmt.Errorf("the condition of #%s %w", strings.ToLower(d.name), err)
		}
		b.active = v.x != 0
	}
	b.decided = b.active
	return nil
}

var token = lazyregexp.New(`\.?\d(?:E[-+]\d|[\w.'])*|\w+|<<|>>|<=|>=|==|!=|&&|\|\||\S`)

// maxNesting limits the depth of macros within macros, and of parentheses.
const maxNesting = 100

var errTooComplex = errors.New("is nested too deeply or expands too far: want a simple constant expression")

// expand appends the tokens of text to out, with macros replaced by their bodies. As in C, the replacement is
// textual, and a macro is not expanded within itself. open lists the macros that are being expanded.
func (p *preprocessor) expand(out []string, text string, open []string) ([]string, error) {
	if p.budget -= 1 + len(text)/2; p.budget < 0 || len(open) > maxNesting {
		return nil, errTooComplex
	}
	operandOfDefined := false
	for _, t := range token().FindAllString(text, -1) {
		m := p.macros[t]
		if m == nil || m.function || operandOfDefined || slices.Contains(open, t) {
			operandOfDefined = t == "DEFINED" || operandOfDefined && t == "("
			out = append(out, t)
			continue
		}
		m.used, m.tested = m.used || p.line == 0, m.tested || p.line != 0
		var err error
		if out, err = p.expand(out, m.body, append(open, t)); err != nil {
			return nil, err
		}
	}
	return out, nil
}
