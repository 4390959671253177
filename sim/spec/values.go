package spec

import (
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
)

// setTyped sets one value as a person may have typed it. Errors quote the original.
func (f *Field) setTyped(r *Run, text string) error {
	err := f.set(r, text)
	if err != nil && f.set(r, f.standardForm(text)) == nil {
		return nil
	}
	return err
}

func (f *Field) standardForm(text string) string {
	switch f.Kind {
	case KindWhole, KindNumber:
		if f.Kind == KindNumber && f.Max <= 1 {
			return input.Fraction(text)
		}
		return input.Number(text)
	case KindBytes:
		return input.Number(strings.TrimSuffix(strings.TrimSuffix(text, "/s"), "B"))
	case KindBool:
		return input.Bool(text)
	case KindChoice:
		return input.Choice(text, f.Choices())
	case KindDuration:
		return input.Duration(text)
	default:
		return text
	}
}

// valuesIn returns the values that a text has for f, as f writes them.
func (f *Field) valuesIn(text string) ([]string, error) {
	values := []string{text}
	if f.Many && !f.isFreeText() {
		var err error
		if values, err = f.split(text); err != nil {
			return nil, err
		}
	}
	var scratch Run
	for i, v := range values {
		if err := f.setTyped(&scratch, v); err != nil {
			return nil, err
		}
		if values[i] = f.get(&scratch); f.About { // 1_000 and 1000 are one value
			values[i] = f.standardForm(v)
		}
	}
	return values, nil
}

// split divides several values.
func (f *Field) split(value string) ([]string, error) {
	parts := strings.Split(value, ",")
	if f.takesDists() {
		parts = splitDists(value)
	}
	var values []string
	for _, v := range parts {
		v = input.Unquote(strings.TrimSpace(v))
		switch {
		case v == "":
			return nil, f.bad(value)
		case strings.Contains(v, "..") && (f.Kind == KindWhole || f.Kind == KindNumber):
			steps, err := f.steps(v)
			if err != nil {
				return nil, err
			}
			if values = append(values, steps...); len(values) > maxRuns {
				return nil, f.tooManyValues()
			}
		default:
			values = append(values, v)
		}
	}
	if f.Name == "protocol" && slices.ContainsFunc(values, func(v string) bool { return strings.EqualFold(v, "all") }) {
		if len(values) > 1 {
			return nil, fmt.Errorf("protocol: %q combines all with other names: want either all or a list of protocols", value)
		}
		values = protocolNames()
	}
	return values, nil
}

// steps returns the numbers of a range: 1..10, or 0..1.2:0.1 with the step behind a colon.
// They are worked out as fractions: 0.1 added three times is 0.3.
func (f *Field) steps(text string) ([]string, error) {
	from, to, _ := strings.Cut(text, "..")
	to, step, stepped := strings.Cut(to, ":")
	if !stepped {
		step = "1"
	}
	var numbers [3]big.Rat
	ok := true
	for i, s := range []string{from, to, step} {
		// First as a float: a fraction of a billion digits would take all memory.
		s = f.standardForm(s)
		if x, err := strconv.ParseFloat(s, 64); err != nil || len(s) > 100 || x == 0 && strings.Trim(s, "-+0.") != "" {
			ok = false
			break
		}
		_, isNumber := numbers[i].SetString(s)
		ok = ok && isNumber
	}
	first, last, by := &numbers[0], &numbers[1], &numbers[2]
	ok = ok && (f.Kind != KindWhole || !strings.HasPrefix(to, ".")) // 1...5
	if ok && !stepped && !new(big.Rat).Sub(last, first).IsInt() {
		return nil, fmt.Errorf("%s: %q has no step, and the default step of 1 does not reach %s: want a step, as in %s:0.1", f.Name, text, to, text)
	}
	if !ok || by.Sign() <= 0 || first.Cmp(last) > 0 {
		return nil, fmt.Errorf("%s: %q is not a valid range: want MIN..MAX or MIN..MAX:STEP, as in 1..10 or 0..1.2:0.1", f.Name, text)
	}
	var values []string
	for ; first.Cmp(last) <= 0; first.Add(first, by) {
		if len(values) == maxRuns {
			return nil, fmt.Errorf("%s: %q has more than %d values: want fewer", f.Name, text, maxRuns)
		}
		if first.IsInt() {
			values = append(values, first.Num().String())
		} else {
			values = append(values, strings.TrimRight(first.FloatString(15), "0"))
		}
	}
	return values, nil
}

func (f *Field) tooManyValues() error {
	return fmt.Errorf("%s: more values than the limit of %d", f.Name, maxRuns)
}
