package labs

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Prediction is a multiple-choice question that a student answers before the lab runs. No answer is marked as correct:
// the results determine which one holds.
type Prediction struct {
	Question string   `yaml:"question"`
	Setup    string   `yaml:"setup"`
	Answers  []Answer `yaml:"answers"`
}

// Answer is one choice of a Prediction.
type Answer struct {
	Text string `yaml:"text"`
	// Verdict states the result in a sentence, if the answer holds.
	Verdict string `yaml:"verdict"`
	// When maps "CASE" or "CASE, COLUMN" to conditions of the form "VALUE [ARGUMENT] OPERATOR OPERAND". The answer
	// holds if all of them do.
	When map[string][]string `yaml:"when"`

	conditions []condition // set by Open
}

const minAnswers, maxAnswers = 2, 4

// condition is a parsed entry of Answer.When.
type condition struct {
	source   string
	value    selector
	operator string
	operand  string
	// titles names the outcome whose value is tested. A second title takes the place of the operand.
	titles []string
}

var conditionSyntax = regexp.MustCompile(`^(.+?) (=|!=|<|>|has|lacks) (.+)$`)

// parse validates the prediction and sets the answers' conditions. titles has the title of each outcome.
func (p *Prediction) parse(titles []string) error {
	if n := len(p.Answers); p.Question == "" || n < minAnswers || n > maxAnswers {
		return fmt.Errorf("want a question and %d to %d answers", minAnswers, maxAnswers)
	}
	for i := range p.Answers {
		if err := p.Answers[i].parse(titles); err != nil {
			return fmt.Errorf("answer %d: %w", i+1, err)
		}
	}
	return nil
}

func (a *Answer) parse(titles []string) error {
	for _, title := range slices.Sorted(maps.Keys(a.When)) {
		if !slices.Contains(titles, title) {
			return fmt.Errorf("when: no case %q: want one of %q", title, titles)
		}
		for _, text := range a.When[title] {
			c, err := parseCondition(text, title, titles)
			if err != nil {
				return err
			}
			a.conditions = append(a.conditions, c)
		}
	}
	if a.Text == "" || a.Verdict == "" || a.conditions == nil {
		return errors.New("want a text, a verdict and at least one condition under when")
	}
	return nil
}

func parseCondition(text, title string, titles []string) (condition, error) {
	parts := conditionSyntax.FindStringSubmatch(text)
	if parts == nil {
		return condition{}, fmt.Errorf("condition %q: want a value, one of =, !=, <, >, has or lacks, and an operand", text)
	}
	value, err := parseSelector(parts[1])
	if err != nil {
		return condition{}, err
	}
	c := condition{source: text, value: value, operator: parts[2], operand: parts[3], titles: []string{title}}
	if _, numeric := number(c.operand); !numeric && (c.operator == "<" || c.operator == ">") {
		if !slices.Contains(titles, c.operand) {
			return condition{}, fmt.Errorf("condition %q: want a number after %s, or one of the cases %q", text, c.operator, titles)
		}
		c.titles = append(c.titles, c.operand)
	}
	return c, nil
}

func number(text string) (float64, bool) {
	x, err := strconv.ParseFloat(text, 64)
	return x, err == nil
}

// reads reports whether the condition depends on the outcome with that title.
func (c condition) reads(title string) bool { return slices.Contains(c.titles, title) }

// holds compares the value as a table shows it. It returns false if an outcome is missing.
func (c condition) holds(all []Outcome) bool {
	sides := [2]string{1: c.operand}
	for i, title := range c.titles {
		at := slices.IndexFunc(all, func(o Outcome) bool { return o.title() == title })
		if at < 0 {
			return false
		}
		sides[i] = strings.ReplaceAll(c.value.cell(&all[at]), "\n", ", ")
	}
	value, operand := sides[0], sides[1]
	switch c.operator {
	case "=":
		return value == operand
	case "!=":
		return value != operand
	case "has":
		return strings.Contains(value, operand)
	case "lacks":
		return !strings.Contains(value, operand)
	}
	x, xNumeric := number(value)
	y, yNumeric := number(operand)
	return xNumeric && yNumeric && (c.operator == "<" && x < y || c.operator == ">" && x > y)
}

// checkValues rejects a condition whose value does not apply to its case.
func (p *Prediction) checkValues(all []Outcome) error {
	for i := range p.Answers {
		for _, c := range p.Answers[i].conditions {
			for j := range all {
				if o := &all[j]; c.reads(o.title()) && c.value.cell(o) == "" {
					return fmt.Errorf("answer %d: condition %q does not apply to case %q: want %s", i+1, c.source, o.title(), c.value.requirement())
				}
			}
		}
	}
	return nil
}

// holding returns the indexes of the answers that hold.
func (p *Prediction) holding(all []Outcome) []int {
	var indexes []int
	for i := range p.Answers {
		if !slices.ContainsFunc(p.Answers[i].conditions, func(c condition) bool { return !c.holds(all) }) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// hasCondition reports whether any answer has a condition that matches. A nil Prediction has none.
func (p *Prediction) hasCondition(matches func(condition) bool) bool {
	return p != nil && slices.ContainsFunc(p.Answers, func(a Answer) bool { return slices.ContainsFunc(a.conditions, matches) })
}
