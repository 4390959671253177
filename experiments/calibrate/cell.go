package calibrate

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/sheet"
	"interleave/reports/analysis/metric"
	"interleave/sim/spec"
)

// numberAndUnit splits a cell whose number has a decimal point.
var numberAndUnit = lazyregexp.New(`^\+?((?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?) ?(\D*)$`)

// nextParam matches the start of a further NAME=VALUE in a list.
var nextParam = lazyregexp.New(`, ([\w.-]+=)`)

// zeroFraction matches the end of an integer in a column of floats. Three zeros may be a thousand, and stay an error.
var zeroFraction = lazyregexp.New(`\.00?$`)

// settingsOf validates a cell of a settingColumn, and returns its assignments in canonical form.
func (c *column) settingsOf(cell string) (s Settings, _ error) {
	if m := numberAndUnit().FindStringSubmatch(cell); m != nil && m[2] == "" {
		cell = zeroFraction().ReplaceAllString(cell, "") + c.unit
	}
	switch {
	case c.isMacro():
		return c.editOf(cell)
	case c.setting.Param != "":
		s.Add(c.setting.Setting, c.setting.Param+"="+cell)
	case isParam(c.setting): // csv-wide lists all parameters in one cell
		for pair := range strings.SplitSeq(nextParam().ReplaceAllString(cell, "\n$1"), "\n") {
			s.Add(c.setting.Setting, pair)
		}
	default:
		s.Add(c.setting.Setting, cell)
	}
	for i, change := range s {
		parsed := spec.New()
		if err := parsed.Set(change.Setting, Argument(change)); err != nil {
			return nil, err
		}
		if texts := parsed.Texts(change.Setting); len(texts) == 1 {
			var canonical Settings
			canonical.Add(change.Setting, texts[0])
			s[i] = canonical[0]
		}
	}
	return s, nil
}

var (
	timeUnits = map[string]float64{
		"ns": 1, "us": 1e3, "µs": 1e3, "μs": 1e3, "usec": 1e3, "ms": 1e6, "msec": 1e6, "s": 1e9, "sec": 1e9, "seconds": 1e9,
	}
	multipliers = map[string]float64{"": 1, "k": 1e3, "K": 1e3, "M": 1e6, "G": 1e9}
	perSecond   = lazyregexp.New(`(?i) ?(tps|(txns?|tx|transactions|commits|requests|req|1)?/s(ec)?)$`)

	wantedValues = [...]string{
		metric.Rate:   "a rate per second, such as 900 or 1.5k",
		metric.Time:   "a duration with a unit in the cell or the heading, such as 50ms",
		metric.Share:  "a share from 0 to 1 or a percentage, such as 0.1 or 10%",
		metric.Number: "a number of at least 0, such as 1.5",
		metric.Count:  "a number of at least 0, such as 10",
	}
)

const perMinute = "/min"

// scaleOf returns the factor that converts a value in a unit to the metric's own, or 0 if the unit does not fit.
func scaleOf(unit string, m metric.Metric) float64 {
	switch {
	case m.Unit == metric.Time:
		return timeUnits[strings.ToLower(unit)]
	case m.Unit == metric.Share:
		return map[string]float64{"": 1, "%": 0.01}[unit]
	case m.Unit == metric.Rate && unit == perMinute:
		return 1.0 / 60
	case m.Unit == metric.Rate:
		return multipliers[perSecond().ReplaceAllString(unit, "")]
	default:
		return multipliers[unit]
	}
}

// scale tells whether the heading has a unit other than a plain rate.
func (c *column) scale() sheet.Scale {
	return sheet.Scale(c.unit != perMinute && perSecond().ReplaceAllString(c.unit, "") != "")
}

// checkUnit refuses a unit in the heading that does not fit the column's metric.
func (c *column) checkUnit() error {
	if c.unit != "" && slices.Contains([]role{metricColumn, halfWidthColumn}, c.role) && scaleOf(c.unit, c.metric) == 0 {
		return fmt.Errorf("%s: the unit %q is not allowed: want %s", c.heading, c.unit, wantedValues[c.metric.Unit])
	}
	return nil
}

// withoutSpread returns the value in a metric's cell such as "1.2 ± 0.1 ms", with its unit. It returns other cells
// unchanged, and also those in which the last unit may or may not be the value's, so that they are refused.
func (c *column) withoutSpread(cell string) string {
	if c.role != metricColumn {
		return cell
	}
	value, unit, found := sheet.CutSpread(cell)
	hasUnit := c.scale() == sheet.Scaled || strings.TrimRight(value, "0123456789") == value
	isRelative := unit == "%" && c.metric.Unit != metric.Share
	switch {
	case !found, unit == "", hasUnit, isRelative:
		return value
	case multipliers[unit] != 0: // 35 ± 1k, or 35000 ± 1k
		return cell
	case unit == "%" && strings.IndexAny(value, "0.,") == 0 && strings.Trim(value, "0.,") != "": // 0.35 ± 2% may be 35%
		return cell
	default:
		return value + unit
	}
}

// maxValue keeps sums of squares finite.
const maxValue = 1e18

// valueOf returns the number in a cell of a metric, in the metric's unit.
func (c *column) valueOf(cell string) (float64, error) {
	if m := numberAndUnit().FindStringSubmatch(cell); m != nil {
		unit := m[2]
		if unit == "" {
			unit = c.unit
		}
		x, err := strconv.ParseFloat(m[1], 64)
		scale := scaleOf(unit, c.metric)
		if x *= scale; scale < 1 {
			x = math.Round(x*1e14) / 1e14 // so that 35% is exactly 0.35
		}
		if err == nil && scale > 0 && x <= maxValue && (x == 0 || x >= 1/maxValue) && (c.metric.Unit != metric.Share || x <= 1) {
			return x, nil
		}
	}
	return 0, fmt.Errorf("%s: %q is not allowed: want %s", c.heading, excerpt(cell), wantedValues[c.metric.Unit])
}
