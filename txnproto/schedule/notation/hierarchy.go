package notation

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"interleave/internal/base/lazyregexp"
)

// HierarchyExample shows how a hierarchy is declared.
const HierarchyExample = "hierarchy: db(table(row1, row2));"

// maxNodes bounds a hierarchy, whose ranges could otherwise be of any size.
const maxNodes = 10_000

// Hierarchy is the tree of multiple-granularity locking. A nil *Hierarchy has no nodes.
type Hierarchy struct {
	// Parents has an entry for each node. That of a root is empty.
	Parents map[string]string
}

// Ancestors returns those of a node, from its parent to the root.
func (h *Hierarchy) Ancestors(node string) (ancestors []string) {
	for h != nil && h.Parents[node] != "" {
		node = h.Parents[node]
		ancestors = append(ancestors, node)
	}
	return ancestors
}

// Contains reports whether ancestor is a proper ancestor of node.
func (h *Hierarchy) Contains(ancestor, node string) bool {
	return slices.Contains(h.Ancestors(node), ancestor)
}

const (
	nodeName = `[A-Za-z_][\w₀-₉]*`
	// A name as courses write it, such as AREA-1, r1.1 or P7:5. It is recognized only to be corrected.
	courseName = `[\w₀-₉]+(?:[-–.][\w₀-₉]+|[: ][0-9][\w₀-₉]*)*`
	// On a line of its own, a name with a space or a leading digit may be a step.
	outlineName = nodeName + `(?:[-–.][\w₀-₉]+|:[0-9][\w₀-₉]*)*`
)

var (
	hierarchyLabel = lazyregexp.New(`(?i)\bhierarchy[ \t]*[:=]\s*`)
	// A node may be a numbered range, as in r1..r20.
	nodeToken     = lazyregexp.New(`^(` + courseName + `)(?: *(?:\.\.\.?|…) *(` + courseName + `))?`)
	continuesName = lazyregexp.New(`^\pL`) // with a letter that is not ASCII
	childArrow    = lazyregexp.New(`^[ \t]*(?:->|→|>|/)[ \t]*`)
	// A further path begins a new line, or follows a semicolon.
	nextPath = lazyregexp.New(`^[ \t\r]*[;\n][\s;]*(` + nodeName + `)[ \t]*(?:->|→|>|/)`)
	// A line of an outline has only names. The header of a table is not one.
	outlineLine = lazyregexp.New(`^[ \t\r]*\n([ \t]+)` + outlineName + `(?: *(?:,|\.\.) *` + outlineName + `)*[ \t\r]*(?:\n|$)`)
	namesTxns   = lazyregexp.New(`^T_?` + number + `\b`)
	// After the last path comes the end of its line, or a semicolon.
	hierarchyEnd = lazyregexp.New(`^[ \t\r]*(?:\.?[ \t\r]*(?:\n|$)|;)`)
	txnLabel     = lazyregexp.New(`^[Tt]_?` + number + ` *:`)
)

// ReadHierarchy finds the declaration of a hierarchy, and returns it with the places of its declarations. It returns nil if
// there is none. A declaration has nested lists, paths or indented lines:
//
//	hierarchy: db(f1(a, b), f2(r1..r9))
//	hierarchy: db > f1, f2; f1 > p1 > a, b
func ReadHierarchy(text string) (*Hierarchy, []Span, *Error) {
	r := &hierarchyReader{text: text, h: &Hierarchy{Parents: map[string]string{}}}
	var declarations []Span
	for _, label := range hierarchyLabel().FindAllStringIndex(text, -1) {
		if label[0] < r.at || beginsStep(text[label[1]:]) {
			continue
		}
		r.at = label[1]
		if err := r.declaration(); err != nil {
			return nil, nil, err
		}
		declarations = append(declarations, Span{label[0], r.at})
	}
	if declarations == nil {
		return nil, nil, nil
	}
	return r.h, declarations, nil
}

// beginsStep reports whether text begins with a transaction or a lock request. The word before it is then the
// name of the exercise.
func beginsStep(text string) bool {
	m := call().FindStringSubmatch(text)
	if m == nil {
		return txnLabel().MatchString(text)
	}
	_, _, isLock := lockWord(fold(m[1] + m[3]))
	return isLock && m[2] != ""
}

// hierarchyReader reads declarations from left to right.
type hierarchyReader struct {
	text string
	at   int
	h    *Hierarchy
}

func (r *hierarchyReader) fail(format string, args ...any) *Error {
	_, width := utf8.DecodeRuneInString(r.text[r.at:])
	return &Error{r.at, r.at + max(width, len(nodeToken().FindString(r.text[r.at:]))), fmt.Sprintf(format, args...)}
}

func (r *hierarchyReader) declaration() *Error {
	for {
		if err := r.outline(); err != nil {
			return err
		}
		m := nextPath().FindStringSubmatchIndex(r.text[r.at:])
		if m == nil {
			break
		}
		if _, known := r.h.Parents[digits(r.text[r.at+m[2]:r.at+m[3]])]; !known {
			break
		}
		r.at += m[2]
	}
	end := hierarchyEnd().FindStringIndex(r.text[r.at:])
	if end == nil {
		r.skip(" \t")
		return r.fail("expected a semicolon or a new line after the hierarchy, as in %s", HierarchyExample)
	}
	r.at += end[1]
	return nil
}

// outline reads a path. If that begins its line, the lines of names that are indented below it are its descendants.
func (r *hierarchyReader) outline() *Error {
	before := r.text[strings.LastIndexByte(r.text[:r.at], '\n')+1 : r.at]
	nodes, err := r.path("")
	if err != nil || strings.TrimSpace(before) != "" {
		return err
	}
	return r.indented(nodes, len(before))
}

// indented reads the lines below parents that are indented further than these are.
func (r *hierarchyReader) indented(parents []string, indent int) *Error {
	for {
		m := outlineLine().FindStringSubmatchIndex(r.text[r.at:])
		if m == nil || m[3]-m[2] <= indent || namesTxns().MatchString(r.text[r.at+m[3]:]) {
			return nil
		}
		if r.at += m[3]; len(parents) > 1 {
			return r.fail("it is unclear which of several nodes is the parent: write each parent on a line of its own")
		}
		nodes, err := r.path(parents[0])
		if err == nil {
			err = r.indented(nodes, m[3]-m[2])
		}
		if err != nil {
			return err
		}
	}
}

// path reads a > b > c, d below parent, and returns its last level. Only that may be a list.
func (r *hierarchyReader) path(parent string) ([]string, *Error) {
	for {
		nodes, err := r.list(parent, " \t")
		arrow := childArrow().FindString(r.text[r.at:])
		if err != nil || arrow == "" {
			return nodes, err
		}
		if len(nodes) > 1 {
			r.skip(" \t")
			return nil, r.fail("it is unclear which of several nodes is the parent: write one path for each, as in db > f1, f2; f1 > a, b")
		}
		r.at, parent = r.at+len(arrow), nodes[0]
	}
}

// list reads the children of parent, each with its own children in brackets. blanks may surround a comma.
func (r *hierarchyReader) list(parent, blanks string) (nodes []string, err *Error) {
	for {
		r.skip(blanks)
		added, err := r.node(parent)
		if err != nil {
			return nil, err
		}
		nodes = append(nodes, added...)
		if r.skip(blanks); r.at < len(r.text) && strings.Contains("([{", r.text[r.at:r.at+1]) {
			if err := r.children(added); err != nil {
				return nil, err
			}
		}
		if r.skip(blanks); !strings.HasPrefix(r.text[r.at:], ",") {
			return nodes, nil
		}
		r.at++
	}
}

func (r *hierarchyReader) children(parents []string) *Error {
	closer := string(")]}"[strings.IndexByte("([{", r.text[r.at])])
	if len(parents) > 1 {
		return r.fail("a range of nodes cannot have children: declare them for one node, as in p3 > a, b")
	}
	r.at++
	if _, err := r.list(parents[0], " \t\r\n"); err != nil {
		return err
	}
	if !strings.HasPrefix(r.text[r.at:], closer) {
		return r.fail("expected a comma or %q in the hierarchy, as in %s", closer, HierarchyExample)
	}
	r.at++
	return nil
}

// node reads a name or a range, and adds it below parent.
func (r *hierarchyReader) node(parent string) ([]string, *Error) {
	m := nodeToken().FindStringSubmatch(r.text[r.at:])
	if m == nil || continuesName().MatchString(r.text[r.at+len(m[0]):]) {
		return nil, r.fail("expected the name of a node, with only ASCII letters, digits and underscores, as in %s", HierarchyExample)
	}
	for _, name := range m[1:] {
		if advice := respell(digits(name)); advice != "" {
			return nil, r.fail("%s, here and in the steps", advice)
		}
	}
	nodes := []string{digits(m[1])}
	if m[2] != "" {
		if nodes = expand(digits(m[1]), digits(m[2])); nodes == nil {
			return nil, r.fail("%s is not a range of nodes: want one name with ascending numbers, such as r1..r20, and at most %d nodes", m[0], maxNodes)
		}
	}
	for _, node := range nodes {
		switch old, known := r.h.Parents[node]; {
		case !known && len(r.h.Parents) == maxNodes:
			return nil, r.fail("the hierarchy has more than %d nodes", maxNodes)
		case parent == "" && known:
		case node == parent || known && r.h.Contains(node, parent):
			return nil, r.fail("%s would be its own ancestor: want a tree", node)
		case old != "" && old != parent:
			return nil, r.fail("%s has two parents, %s and %s: want a tree with a different name for each node", node, old, parent)
		default:
			r.h.Parents[node] = parent
		}
	}
	r.at += len(m[0])
	return nodes, nil
}

var (
	wholeCourseName = lazyregexp.New(`^` + courseName + `$`)
	nameSeparators  = strings.NewReplacer("-", "_", "–", "_", ".", "_", ":", "_", " ", "_")
)

// respell says how to write a name such as AREA-1. It returns "" if the name is valid, or has no such spelling.
func respell(name string) string {
	if plainItem().MatchString(name) || !wholeCourseName().MatchString(name) {
		return ""
	}
	valid := nameSeparators.Replace(name)
	if !plainItem().MatchString(valid) {
		valid = "n" + valid
	}
	if first, last, _ := strings.Cut(name, "-"); plainItem().MatchString(last) && expand(first, last) != nil {
		valid += " (or the range " + first + ".." + last + ")"
	}
	return fmt.Sprintf("a name begins with a letter, and has only ASCII letters, digits and underscores: write %s for %s", valid, name)
}

// expand returns the names from r1 to r20, or nil if these are not the ends of such a range.
func expand(first, last string) (nodes []string) {
	stem := strings.TrimRight(first, "0123456789")
	from, errFrom := strconv.Atoi(first[len(stem):])
	to, errTo := strconv.Atoi(strings.TrimPrefix(last, stem))
	if errFrom != nil || errTo != nil || to < from || to-from >= maxNodes {
		return nil
	}
	for n := range to - from + 1 {
		nodes = append(nodes, fmt.Sprintf("%s%0*d", stem, len(first)-len(stem), from+n))
	}
	return nodes
}

func (r *hierarchyReader) skip(blanks string) {
	r.at = len(r.text) - len(strings.TrimLeft(r.text[r.at:], blanks))
}

// checkNodes refuses an item that a declared hierarchy does not have.
func (e *Exercise) checkNodes() *Error {
	for _, s := range e.Steps {
		for i := 0; e.Hierarchy != nil && i < len(s.Items); i++ {
			if _, known := e.Hierarchy.Parents[s.Items[i]]; !known {
				return s.errorf("%s is not in the hierarchy: add it below its parent, as in parent > %[1]s", s.Items[i])
			}
		}
	}
	return nil
}
