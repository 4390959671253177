package metric

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/input"
)

// WantError rejects an expression as a whole, and describes what is allowed instead. A caller that has
// already named the expression can use the description alone.
type WantError string

// Error implements error.
func (e WantError) Error() string { return "want " + string(e) }

// Dialect says which bounds a comparison accepts. All dialects share the rest of the syntax.
type Dialect int

// The dialects.
const (
	Threshold  Dialect = iota // absolute values in the metric's range
	Constraint                // like Threshold, but also percentages of the best value
	Goal                      // like Threshold, but without the range check, so that existing exercise links work
	// Until is like Goal, but rejects negative bounds. It reads N% as N/100 for every metric that is not a time.
	Until
)

// Operator is one of <, <=, >, >= and =.
type Operator string

// Comparison is a metric with a bound, such as p99 < 50ms. It is comparable.
type Comparison struct {
	Metric Metric
	Op     Operator
	// Bound is in the metric's unit or, if Relative, a multiple of the best value: 0.9 for 90%.
	Bound    float64
	Relative bool

	Name, Value string // the two sides as written
}

// Conjunction holds if all of its comparisons do.
type Conjunction []Comparison

var (
	separator = regexp.MustCompile(`(?i),|&&|\sand\s`)
	operator  = regexp.MustCompile(`[<>=!≤≥≠]+`)
	operators = map[string]Operator{"<": "<", "<=": "<=", "≤": "<=", ">": ">", ">=": ">=", "≥": ">=", "=": "=", "==": "="}
)

const form = `METRIC OPERATOR VALUE with <, <=, >, >= or =, such as "p99 < 50ms"`

// Parse reads one or more comparisons of metrics in s.
func (d Dialect) Parse(s Set, text string) (Conjunction, error) {
	var all Conjunction
	for _, part := range Clauses(text) {
		c, err := d.comparison(s, part)
		if err != nil {
			return nil, err
		}
		all = append(all, c)
	}
	return all, nil
}

// Clauses splits a conjunction into the texts of its comparisons.
func Clauses(text string) []string {
	return separator.Split(strings.Join(strings.Fields(input.Unquote(text)), " "), -1)
}

// HasOperator reports whether a clause has an operator, valid or not.
func HasOperator(clause string) bool { return operator.MatchString(clause) }

// SplitComparison returns a comparison with only its Name, Op and Value, which it does not interpret.
func SplitComparison(text string) (Comparison, error) {
	at := operator.FindAllStringIndex(text, -1)
	if len(at) != 1 {
		return Comparison{}, WantError(form + "; join several with 'and'")
	}
	from, to := at[0][0], at[0][1]
	c := Comparison{Name: strings.TrimSpace(text[:from]), Op: operators[text[from:to]], Value: strings.TrimSpace(text[to:])}
	if c.Op == "" {
		return Comparison{}, fmt.Errorf("operator %q is unknown: want <, <=, >, >= or =", text[from:to])
	}
	return c, nil
}

func (d Dialect) comparison(s Set, text string) (Comparison, error) {
	c, err := SplitComparison(text)
	if err != nil {
		return Comparison{}, err
	}
	if c.Metric, err = s.Parse(c.Name); err != nil {
		return Comparison{}, err
	}
	if want := d.readBound(&c); want != "" {
		return Comparison{}, fmt.Errorf("%s %q is not allowed: want %s", input.Printable(c.Name), c.Value, want)
	}
	return c, nil
}

// readBound sets Bound and Relative from Value. It returns "" or, if the value is invalid, a description of the
// allowed values.
func (d Dialect) readBound(c *Comparison) (want string) {
	unit := c.Metric.Unit
	text, ofBest := strings.CutSuffix(strings.ToLower(c.Value), " of best")
	percent := strings.HasSuffix(text, "%")
	c.Relative = ofBest || percent && unit != Share && d == Constraint
	var ok bool
	switch {
	case c.Relative:
		c.Bound, ok = number(text)
		if !ok || !percent || c.Bound < 0 || d != Constraint {
			return d.wanted(unit)
		}
		if unit == Number && !ofBest {
			return fmt.Sprintf(`%v for the absolute value, or "%s of best"`, c.Bound, text)
		}
		return c.checkRelative()
	case percent:
		c.Bound, ok = number(text)
		ok = ok && (unit == Share || d == Until && unit != Time)
	case unit == Time:
		t, err := time.ParseDuration(input.Duration(text))
		c.Bound, ok = float64(t), err == nil
		if !ok && strings.HasSuffix(normalize(c.Name), "_ns") { // the name gives the unit
			c.Bound, ok = number(text)
		}
	case unit == Rate || d == Until:
		c.Bound, ok = number(strings.TrimSuffix(text, "/s"))
	default:
		c.Bound, ok = number(text)
	}
	tooHigh := unit == Share && c.Bound > 1 && d != Goal && d != Until
	if !ok || tooHigh || c.Bound < 0 && d != Goal {
		return d.wanted(unit)
	}
	return ""
}

// MayLackPercent reports whether a bound is more plausible with a percent sign, which a batch file drops.
func (d Dialect) MayLackPercent(c Comparison) bool {
	if _, err := strconv.ParseFloat(c.Value, 64); err != nil || c.Bound > 100 {
		return false
	}
	if c.Metric.Unit == Share {
		asksForAll := c.Bound == 1 && (c.Op == "=" || c.Op == ">=" && c.Metric.Better != Lower)
		return c.Bound >= 1 && !asksForAll
	}
	const leastPercentOfBest = 50
	return d == Constraint && c.Metric.Unit == Rate && c.Op[0] == '>' && c.Bound >= leastPercentOfBest && c.Bound < 100
}

// checkRelative rejects a relative bound that the best value itself would miss.
func (c *Comparison) checkRelative() (want string) {
	switch better := c.Metric.Better; {
	case better == Neither:
		return "an absolute value, because this metric has no best value"
	case better == Higher && (c.Op[0] != '>' || !c.Op.Holds(1, c.Bound)):
		return fmt.Sprintf(`at most 100%% as a lower bound, because higher is better: "%s >= 90%% of best"`, c.Metric)
	case better == Lower && (c.Op[0] != '<' || !c.Op.Holds(1, c.Bound)):
		return fmt.Sprintf(`at least 100%% as an upper bound, because lower is better: "%s <= 110%% of best"`, c.Metric)
	default:
		return ""
	}
}

func number(text string) (float64, bool) {
	x, err := strconv.ParseFloat(input.Fraction(strings.TrimSpace(text)), 64)
	return x, err == nil && !math.IsNaN(x) && !math.IsInf(x, 0)
}

func (d Dialect) wanted(unit Unit) string {
	want := [...]string{
		Rate:   "a rate, such as 900 or 1.5k/s",
		Time:   "a duration, such as 50ms",
		Share:  "a share from 0 to 1 or a percentage, such as 0.1 or 10%",
		Number: "a number, such as 1.5",
		Count:  "a number, such as 10",
	}[unit]
	if d == Constraint {
		want += `, or "N% of best"`
	}
	return want
}

// Holds reports whether value is in the operator's relation to bound.
func (op Operator) Holds(value, bound float64) bool {
	return value < bound && op[0] == '<' || value > bound && op[0] == '>' || value == bound && op[len(op)-1] == '='
}

// Resolve returns c with an absolute bound, given the best value of its metric. If best is negative, the
// percentage is mirrored (90% becomes 110%), so that the bound still lies on the worse side of best.
func (c Comparison) Resolve(best float64) Comparison {
	if c.Relative {
		if best < 0 {
			c.Bound = 2 - c.Bound
		}
		c.Bound, c.Relative = c.Bound*best, false
	}
	return c
}

// Holds reports whether a value satisfies the comparison. REQUIRES: a relative bound is resolved.
func (c Comparison) Holds(value float64) bool {
	if c.Relative {
		panic("metric: unresolved relative bound in " + c.String())
	}
	return c.Op.Holds(value, c.Bound)
}

// String returns the comparison as written, with normalized spacing.
func (c Comparison) String() string { return c.Name + " " + string(c.Op) + " " + c.Value }

// Negated returns the bound that a value meets unless it satisfies c. An equation gives an upper bound.
func (c Comparison) Negated() Comparison {
	c.Op = map[Operator]Operator{"<": ">=", "<=": ">", ">": "<=", ">=": "<", "=": "<"}[c.Op]
	return c
}

// Metrics returns the metric of each comparison.
func (all Conjunction) Metrics() (metrics []Metric) {
	for _, c := range all {
		metrics = append(metrics, c.Metric)
	}
	return metrics
}

// String joins the comparisons with "and".
func (all Conjunction) String() string {
	parts := make([]string, len(all))
	for i, c := range all {
		parts[i] = c.String()
	}
	return strings.Join(parts, " and ")
}
