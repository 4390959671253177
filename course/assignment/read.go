package assignment

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/goccy/go-yaml/ast"

	"interleave/experiments/prototest"
	"interleave/internal/base/input"
	"interleave/internal/base/input/yamlfile"
	"interleave/internal/base/names"
	"interleave/reports/analysis/metric"
	"interleave/reports/result"
	"interleave/sim/stepwise"
	"interleave/txnproto/history"
	"interleave/txnproto/schedule"
)

// Parse validates the source. An error begins with its name, line and column.
func (s Source) Parse() (*Assignment, error) {
	a := &Assignment{Source: s, Isolation: history.Serializable, Scope: s.Flags, points: points{total: defaultPoints}}
	a.Scope.Waived, a.baselines = slices.Clone(a.Scope.Waived), sync.OnceValue(a.findBaselines)
	if s.Name == "" {
		return a, nil
	}
	body, err := yamlfile.Parse(s.Name, s.Text)
	if err != nil {
		return nil, err
	} else if body == nil {
		return nil, fmt.Errorf("%s is empty: want at least a title", s.Name)
	}
	a.Description = openingComment(s.Text)
	r := reader{a}
	// The keys are read in this order, in which each depends only on earlier ones.
	return a, r.mapping(body, []key{
		{"title", r.title},
		{"description", r.description},
		{"isolation", r.isolation},
		{"shards", r.shards},
		{"waive", r.waive},
		{"require", r.require},
		{"schedules", r.schedules},
		{"run", r.runSettings},
		{"goal", r.goal},
		{"points", r.allotPoints},
		{"credit", r.chooseCredit},
	})
}

// reader fills in an assignment.
type reader struct{ *Assignment }

// key is one that a mapping may have.
type key struct {
	name string
	read func(value ast.Node) error
}

// placedError begins with its place in the file.
type placedError struct{ error }

// at gives an error the place of a node and the name of its key, unless the error has a place.
func (r reader) at(n ast.Node, key string, err error) error {
	if err == nil || errors.As(err, new(placedError)) {
		return err
	}
	if key != "" {
		err = fmt.Errorf("%s: %w", key, err)
	}
	return placedError{yamlfile.At(r.Source.Name, n.GetToken(), err)}
}

func (r reader) mapping(n ast.Node, keys []key) error {
	var known []string
	for _, k := range keys {
		known = append(known, k.name)
	}
	m, ok := n.(*ast.MappingNode)
	if !ok {
		return r.at(n, "", fmt.Errorf("want the keys %s, each with a colon and a space", strings.Join(known, ", ")))
	}
	given := map[string]*ast.MappingValueNode{}
	for _, e := range m.Values {
		name := input.Choice(input.Unquote(e.Key.GetToken().Value), known)
		if !slices.Contains(known, name) {
			return r.at(e.Key, "", fmt.Errorf("the key %.60q is unknown%s: want one of %s", name, names.Suggestion(name, known), strings.Join(known, ", ")))
		} else if given[name] != nil {
			return r.at(e.Key, "", fmt.Errorf("%s is given twice", name))
		}
		given[name] = e
	}
	for _, k := range keys {
		if e := given[k.name]; e != nil {
			if err := k.read(e.Value); err != nil {
				return r.at(e.Key, k.name, err)
			}
		}
	}
	return nil
}

// scalar returns a value as it is written.
func scalar(n ast.Node) (string, error) {
	switch v := n.(type) {
	case *ast.StringNode:
		return input.Unquote(strings.TrimSpace(v.Value)), nil
	case *ast.LiteralNode:
		return strings.TrimSpace(v.Value.Value), nil
	case *ast.IntegerNode, *ast.FloatNode, *ast.BoolNode:
		return n.GetToken().Value, nil
	case *ast.NullNode:
		return "", errors.New("it has no value")
	default:
		return "", errors.New("want one plain value, in quotes if it has a colon")
	}
}

// each reads the items of a list, or a single value in its place.
func (r reader) each(n ast.Node, key string, read func(text string) error) error {
	items := []ast.Node{n}
	if list, ok := n.(*ast.SequenceNode); ok {
		items = list.Values
	}
	for _, item := range items {
		text, err := scalar(item)
		if err == nil {
			err = read(text)
		}
		if err != nil {
			return r.at(item, key, err)
		}
	}
	return nil
}

// eachName is like each, but also splits a value at its commas.
func (r reader) eachName(n ast.Node, key string, read func(name string) error) error {
	return r.each(n, key, func(text string) (err error) {
		for name := range strings.SplitSeq(text, ",") {
			err = cmp.Or(err, read(strings.TrimSpace(name)))
		}
		return err
	})
}

func title(n ast.Node) (string, error) {
	text, err := scalar(n)
	return input.Printable(strings.Join(strings.Fields(text), " ")), err
}

func (r reader) title(n ast.Node) (err error) {
	r.Title, err = title(n)
	return err
}

func (r reader) description(n ast.Node) error {
	text, err := scalar(n)
	r.Description = input.PrintableLines(text)
	return err
}

// openingComment returns the first comment of a file as paragraphs. It is the task, unless there is a description.
func openingComment(file []byte) string {
	var text strings.Builder
	for line := range strings.Lines(strings.TrimLeft(string(file), "\ufeff\r\n")) {
		if !strings.HasPrefix(line, "#") {
			break
		}
		text.WriteString(cmp.Or(strings.TrimSpace(strings.TrimLeft(line, "#")), "\n") + " ")
	}
	return input.PrintableLines(strings.TrimSpace(strings.ReplaceAll(text.String(), " \n ", "\n\n")))
}

func (r reader) isolation(n ast.Node) error {
	text, err := scalar(n)
	if err != nil {
		return err
	}
	known := []string{history.NoLevel.String()}
	for _, l := range history.Levels() {
		known = append(known, l.String())
	}
	r.Isolation, err = history.ParseLevel(input.Choice(strings.Join(strings.Fields(strings.TrimSuffix(text, " isolation")), "-"), known))
	return err
}

func (r reader) shards(n ast.Node) error {
	text, err := scalar(n)
	if err != nil {
		return err
	}
	shards, err := strconv.Atoi(input.Number(text))
	if err != nil || shards < 1 || shards > prototest.MaxShards {
		return fmt.Errorf("%.40q is not allowed: want an integer from 1 to %d", text, prototest.MaxShards)
	}
	r.Scope.Shards = cmp.Or(r.Scope.Shards, shards)
	return nil
}

func (r reader) waive(n ast.Node) error {
	return r.eachName(n, "waive", func(name string) error {
		name, err := prototest.Waiver(name)
		if err == nil && !r.Scope.Waives(name) {
			r.Scope.Waived = append(r.Scope.Waived, name)
		}
		return err
	})
}

func (r reader) require(n ast.Node) error {
	return r.eachName(n, "require", func(name string) error {
		p, err := prototest.PropertyNamed(name)
		if err == nil && r.Scope.Waives(p.Name) {
			return fmt.Errorf("%s is also waived: want only one of the two", p.Name)
		}
		r.Required = append(r.Required, p.Name)
		return err
	})
}

func (r reader) schedules(n ast.Node) error {
	list, ok := n.(*ast.SequenceNode)
	if !ok {
		return errors.New(`want a list whose items begin with "- schedule:"`)
	}
	for _, item := range list.Values {
		var c Case
		err := r.mapping(item, []key{
			{"title", func(n ast.Node) (err error) { c.Title, err = title(n); return err }},
			{"schedule", func(n ast.Node) (err error) { c.Schedule, err = readSchedule(n); return err }},
			{"expect", func(n ast.Node) error { return r.expect(n, &c) }},
		})
		if err != nil {
			return err
		} else if c.expected == nil {
			return r.at(item, "schedules", errors.New("want both schedule and expect in each item"))
		}
		r.Cases = append(r.Cases, c)
	}
	return nil
}

// readSchedule refuses those parts of the notation that would be ignored for some or all protocols.
func readSchedule(n ast.Node) (*schedule.Schedule, error) {
	text, err := scalar(n)
	if err != nil {
		return nil, err
	}
	s, err := schedule.Parse(text)
	if syntax, ok := errors.AsType[*schedule.SyntaxError](err); ok {
		return nil, errors.New(syntax.Msg)
	}
	switch {
	case err != nil:
		return nil, err
	case len(s.Ops) == 0:
		return nil, errors.New("it has no operations: want a schedule such as r1(x) w2(x) c1 c2")
	case s.Timestamps != nil:
		return nil, errors.New("declared timestamps do not reach every protocol: want begins in their order, such as b2 b1")
	}
	for _, op := range s.Ops {
		if op.Kind == schedule.Read && op.Value != nil {
			return nil, fmt.Errorf(`the value of %v would not be checked: want it under expect, as in "T1 reads x = 5"`, op)
		} else if op.Wait != schedule.Wait {
			return nil, fmt.Errorf("a protocol in a file does not see the clause of %v: want an operation without one", op)
		}
	}
	_, err = stepwise.Run(standIn, nil, s, stepwise.Options{})
	return s, err
}

func (r reader) expect(n ast.Node, c *Case) error {
	if c.Schedule == nil {
		return errors.New("want a schedule in the same item")
	}
	return r.each(n, "expect", func(text string) error {
		more, err := parseExpectation(text, c.Schedule)
		c.expected = append(c.expected, more...)
		c.written = append(c.written, input.Printable(strings.ReplaceAll(text, "\n", "; ")))
		return cmp.Or(err, c.expected.checkConsistent())
	})
}

func (r reader) runSettings(n ast.Node) error {
	if _, ok := n.(*ast.MappingNode); !ok {
		return errors.New("want the settings of a spec, such as {distribution: zipfian, seed: 1..3}")
	}
	r.run = n
	return r.checkRuns()
}

func (r reader) goal(n ast.Node) error {
	if r.run == nil {
		return errors.New("it applies to simulations: want the key run too")
	}
	return r.each(n, "goal", func(text string) error {
		conditions, err := metric.Threshold.Parse(result.KnownMetrics(), strings.ReplaceAll(text, " txn/s", "/s"))
		if err != nil {
			return fmt.Errorf("%.80q is not allowed: %w", text, err)
		}
		if i := slices.IndexFunc(conditions, metric.Threshold.MayLackPercent); i >= 0 {
			return fmt.Errorf("%q means 100%%: want a percentage, such as 1%%", conditions[i])
		}
		r.Goal = append(r.Goal, conditions...)
		return r.checkMetrics(conditions.Metrics()...)
	})
}

// allotPoints reads a total, or the points of each part.
func (r reader) allotPoints(n ast.Node) (err error) {
	if _, ok := n.(*ast.MappingNode); !ok {
		r.points.total, err = readPoints(n)
		return err
	}
	r.points.ofParts = map[string]float64{}
	var keys []key
	for _, name := range []string{partProperties, partSchedules, partGoal} {
		keys = append(keys, key{name, func(n ast.Node) (err error) {
			if !slices.Contains(r.partNames(), name) {
				return errors.New("the assignment has none: want no points for it")
			}
			r.points.ofParts[name], err = readPoints(n)
			return err
		}})
	}
	if err = r.mapping(n, keys); err == nil && len(r.points.ofParts) < len(r.partNames()) {
		return fmt.Errorf("want a number for each of %s", strings.Join(r.partNames(), ", "))
	}
	return err
}

func readPoints(n ast.Node) (float64, error) {
	const most = 1_000_000
	text, err := scalar(n)
	if err != nil {
		return 0, err
	}
	if x, err := strconv.ParseFloat(input.Number(text), 64); err == nil && x >= 0 && x <= most {
		return x, nil
	}
	return 0, fmt.Errorf("%.40q is not allowed: want a number from 0 to %d", text, most)
}

func (r reader) chooseCredit(n ast.Node) error {
	text, err := scalar(n)
	choice := input.Choice(text, []string{creditAdded, creditAll})
	if r.creditsAll = choice == creditAll; err == nil && !r.creditsAll && choice != creditAdded {
		return fmt.Errorf("%.40q is not allowed: want %s or %s", text, creditAdded, creditAll)
	}
	return err
}
