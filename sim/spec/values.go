package spec

import (
	"math/big"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/internal/base/names"
	"interleave/internal/base/param"
)

// setInput is like set, but also accepts the other spellings that users type, such as 10k, and those that we
// print, such as unlimited. An error quotes the original text.
func (f *Field) setInput(r *Run, text string) error {
	err := f.set(r, text)
	if err != nil && (f.set(r, f.normalize(text)) == nil || f.set(r, f.fromPrinted(text)) == nil) {
		return nil
	}
	return err
}

// normalize rewrites user input in the form that set accepts.
func (f *Field) normalize(text string) string {
	if f.Kind == KindBytes {
		return input.Number(strings.TrimSuffix(strings.TrimSuffix(text, "/s"), "B"))
	}
	if f.Name == "protocol" {
		return names.Protocol(text, protocolNames())
	}
	d := f.declaration()
	if f.Kind == KindNumber && f.Max <= 1 {
		d.Max = 1 // any fraction may be given as a percentage
	}
	return param.Normalize(d, text)
}

// parseValues parses a value, a list or a range, and returns the values in canonical form.
func (f *Field) parseValues(text string) ([]string, error) {
	values := []string{text}
	if f.Name == seedName && strings.EqualFold(strings.TrimSpace(text), autoSeeds) {
		return []string{autoSeeds}, nil
	}
	if f.single && f.Kind == KindChoice && strings.Contains(text, ",") {
		return nil, message.ErrorIn(f.Name, "%q is a list, which cannot be swept: want %s", text, f.Allowed())
	}
	if f.Many && !f.isFreeText() || f.byClass && !strings.Contains(text, "=") {
		var err error
		if values, err = f.split(text); err != nil {
			return nil, err
		}
	}
	var scratch Run
	for i, v := range values {
		if err := f.setInput(&scratch, v); err != nil {
			return nil, err
		}
		if values[i] = f.get(&scratch); f.About { // a Run does not store metadata
			values[i] = f.normalize(v)
		}
	}
	return values, nil
}

// split splits a list into its values, and expands ranges and the protocol name "all".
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
			return nil, f.invalid(value)
		case strings.Contains(v, "..") && (f.Kind == KindWhole || f.Kind == KindNumber):
			steps, err := f.expandRange(v)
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
			return nil, message.ErrorIn("protocol", "%q combines all with other names: want either all or a list of protocols", value)
		}
		values = protocolNames()
	}
	return values, nil
}

// expandRange returns the numbers in a range such as 1..10, or 0..1.2:0.1 with a step. It uses
// rational arithmetic, so that three steps of 0.1 give exactly 0.3.
func (f *Field) expandRange(text string) ([]string, error) {
	from, to, _ := strings.Cut(text, "..")
	to, step, stepped := strings.Cut(to, ":")
	if !stepped {
		step = "1"
	}
	var numbers [3]big.Rat
	ok := true
	for i, s := range []string{from, to, step} {
		// Parse it as a float first: an exponent such as 1e999999999 would make big.Rat exhaust memory.
		s = f.normalize(s)
		if x, err := strconv.ParseFloat(s, 64); err != nil || len(s) > 100 || x == 0 && strings.Trim(s, "-+0.") != "" {
			ok = false
			break
		}
		_, isNumber := numbers[i].SetString(s)
		ok = ok && isNumber
	}
	first, last, increment := &numbers[0], &numbers[1], &numbers[2]
	ok = ok && (f.Kind != KindWhole || !strings.HasPrefix(to, ".")) // reject 1...5
	if ok && !stepped && !new(big.Rat).Sub(last, first).IsInt() {
		return nil, message.ErrorIn(f.Name, "%q has no step, and the default step of 1 does not reach %s: want a step, as in %s:0.1", text, to, text)
	}
	if !ok || increment.Sign() <= 0 || first.Cmp(last) > 0 {
		return nil, message.ErrorIn(f.Name, "%q is not a valid range: want MIN..MAX or MIN..MAX:STEP, as in 1..10 or 0..1.2:0.1", text)
	}
	var values []string
	for ; first.Cmp(last) <= 0; first.Add(first, increment) {
		if len(values) == maxRuns {
			return nil, message.ErrorIn(f.Name, "%q has more than %d values: want fewer", text, maxRuns)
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
	return message.ErrorIn(f.Name, "more values than the limit of %d", maxRuns)
}
