package calibrate

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"interleave/internal/base/input"
	"interleave/internal/base/lazyregexp"
	"interleave/internal/base/names"
	"interleave/reports/analysis/metric"
	"interleave/reports/render/export"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/workloads"
)

// role is what the cells of a column hold.
type role int

const (
	ignoredColumn role = iota
	unknownColumn
	settingColumn
	metricColumn
	halfWidthColumn // of the 95% confidence interval of a metric
	commandColumn   // of csv-wide, which has the settings that lack a column
	verdictColumn   // of csv-wide
)

// column is the meaning of a heading.
type column struct {
	heading string
	role    role
	setting spec.Change   // without a value
	metric  metric.Metric // of a metricColumn or a halfWidthColumn
	unit    string        // from the heading; it applies to cells without a unit
	// protocol is set if the column has the metric of one protocol or named row. A row then holds several measurements.
	protocol string

	// incidental is set if repetitions of a measurement may differ in the column, should it be ignored.
	incidental bool
	leftOut    bool // The column is named by --ignore.
	spread     bool // The column is ignored because it has a standard deviation or the like.
	renamed    bool // The meaning comes from a synonym or from --column.
	assumed    bool // The heading names only the protocol, and the metric is taken to be throughput.
	// synonym is the setting that the heading of a macro would name without the testbed's file, if there is one.
	synonym   spec.Change
	algorithm bool // The column of protocols is the macro CC_ALG of the testbed's file.
	// doubt says why the heading is ambiguous, if it is. The user must then pick one of the names in choices.
	doubt   string
	choices []string
}

// vocabulary holds the names that a heading can have.
type vocabulary struct {
	settings, workloadParams, protocolParams []string
	metrics                                  metric.Set
	metricWords                              map[string]bool   // the words in their names
	wide                                     []string          // the columns of csv-wide other than settings
	protocols                                map[string]string // by the key of each spelling
	params                                   []txnproto.Param  // of all workloads and protocols
	macros                                   map[string]bool   // of the spec file, if it is a testbed's
	rows                                     namedRows
}

func newVocabulary() *vocabulary {
	v := &vocabulary{metrics: result.KnownMetrics(), wide: export.WideColumns(), protocols: protocolSpellings()}
	v.metricWords = map[string]bool{}
	for _, m := range v.metrics {
		for _, word := range letterRuns(m.PerCommit().Name + " " + m.Short + " " + m.Alias) {
			v.metricWords[word] = true
		}
	}
	for _, f := range spec.Fields() {
		if !slices.Contains(outputSettings, f.Name) {
			v.settings = append(v.settings, f.Name, names.Shown(f.Name))
		}
	}
	for _, w := range workloads.Workloads() {
		v.params = append(v.params, w.Params...)
		for _, p := range w.Params {
			v.workloadParams = append(v.workloadParams, p.Name)
		}
	}
	for _, protocol := range txnproto.AllProtocols() {
		v.params = append(v.params, protocol.Params...)
		for _, p := range protocol.Params {
			v.protocolParams = append(v.protocolParams, p.Name, protocol.Name+"."+p.Name)
		}
	}
	return v
}

// unitInHeading matches "p99 (ms)", "abort rate [%]", "p99_ms" and "abort rate %".
var unitInHeading = lazyregexp.New(`(?s)^(.+?)\s*(?:[(\[]([^()\[\]]+)[)\]]|[_ ](ns|us|µs|μs|ms|s)|(%))$`)

const maxHeadingBytes = 200

// column returns the meaning of a heading that is one of the simulator's own names.
func (v *vocabulary) column(heading string) (c column, known bool) {
	if len(heading) > maxHeadingBytes || !strings.ContainsFunc(heading, unicode.IsLetter) {
		return c, false
	}
	c, known = v.named(heading)
	if m := unitInHeading().FindStringSubmatch(heading); m != nil {
		if !known {
			c, known = v.named(m[1])
			c.unit = strings.TrimSpace(cmp.Or(m[2:]...))
			known = known && (c.role != settingColumn || c.takesUnit())
		} else if c.role == metricColumn {
			c.unit = m[3] // as in latency_p99_ns
			if c.metric.Unit != metric.Time {
				c.unit = "" // the s of attempts_per_s
			}
		}
	}
	c.heading = heading
	return c, known
}

// takesUnit reports false for a setting whose heading has a time or a percentage that the setting cannot have.
func (c *column) takesUnit() bool {
	isValid := func(cell string) bool { _, err := c.settingsOf(cell); return err == nil }
	return c.unit != "%" && timeUnits[c.unit] == 0 || isValid("1") || isValid("1000000")
}

// named looks up a name without a unit. A setting takes precedence over a metric, and that over a parameter.
func (v *vocabulary) named(name string) (c column, known bool) {
	if setting, ok := find(name, v.settings); ok {
		return column{role: settingColumn, setting: spec.Change{Setting: names.Resolve(setting)}}, true
	}
	if m, ok := v.metric(name); ok {
		return column{role: metricColumn, metric: m}, true
	}
	if of, ok := strings.CutSuffix(name, "_half_width"); ok {
		c, known = v.column(of)
		known, c.role = known && c.role == metricColumn, halfWidthColumn
		return c, known
	}
	if param, ok := find(strings.TrimPrefix(name, workloadParam+"."), v.workloadParams); ok {
		return column{role: settingColumn, setting: spec.Change{Setting: workloadParam, Param: param}}, true
	}
	if param, ok := find(strings.TrimPrefix(name, protocolParam+"."), v.protocolParams); ok {
		return column{role: settingColumn, setting: spec.Change{Setting: protocolParam, Param: param}}, true
	}
	other, known := find(name, v.wide)
	return column{role: map[string]role{"command": commandColumn, "verdict": verdictColumn}[other]}, known
}

// metric looks up the name of a metric. Most cells that are tried as headings are not, and Parse is slow to refuse a
// name because it looks for a suggestion. So the words after any class are checked first.
func (v *vocabulary) metric(name string) (_ metric.Metric, known bool) {
	last := name[strings.LastIndexByte(name, '.')+1:]
	if strings.ContainsAny(last, ",;") || slices.ContainsFunc(letterRuns(last), func(word string) bool { return !v.metricWords[word] }) {
		return metric.Metric{}, false
	}
	m, err := v.metrics.Parse(name)
	return m, err == nil
}

func letterRuns(text string) []string {
	return strings.FieldsFunc(strings.ToLower(text), func(c rune) bool { return !unicode.IsLetter(c) })
}

// find returns the entry of known that name spells, ignoring case and the difference between -, _ and a space.
func find(name string, known []string) (string, bool) {
	name = input.Choice(name, known)
	return name, slices.Contains(known, name)
}

// meant returns the name that an unknown heading is a misspelling of, or "".
func (v *vocabulary) meant(heading string) string {
	known := slices.Concat(names.AllShown(v.settings), v.workloadParams, v.protocolParams)
	for _, m := range v.metrics {
		known = append(known, m.Short)
	}
	unit := ""
	if m := unitInHeading().FindStringSubmatch(excerpt(heading)); m != nil {
		heading, unit = m[1], cmp.Or(m[2:]...)
	}
	nearest := names.Nearest(heading, known)
	// Each word must be near, or throughput_std would be a misspelling of throughput_lost. Short words, such as min and
	// mix, are near by chance.
	isNear := func(a, b string) bool {
		return strings.EqualFold(a, b) || len(a) > 4 && strings.EqualFold(a[:1], b[:1]) && names.Nearest(a, []string{b}) != ""
	}
	if nearest == "" || !slices.EqualFunc(wordsOf(heading), wordsOf(nearest), isNear) {
		return ""
	}
	return withUnit(nearest, unit)
}

// name returns the column's setting or metric as --column takes it, without a unit or a protocol.
func (c *column) name() string {
	switch {
	case c.role == settingColumn:
		return names.Shown(c.setting.Name())
	case c.role == halfWidthColumn:
		return c.metric.String() + "_half_width"
	default:
		return c.metric.String()
	}
}

// meaning describes how the cells are read, with the unit that applies even if the heading has none.
func (c *column) meaning() string {
	switch {
	case c.spread:
		return "a spread, which is not used"
	case c.role == ignoredColumn:
		return "a label"
	case c.role == commandColumn, c.role == verdictColumn:
		return "a column of csv-wide"
	case c.role == settingColumn:
		return withUnit(c.name(), c.unit)
	}
	implied := map[metric.Unit]string{metric.Rate: "/s", metric.Share: "0 to 1"}
	return strings.TrimSpace(c.protocol + " " + withUnit(c.name(), cmp.Or(c.unit, implied[c.metric.Unit])))
}

// gives reports whether a settingColumn can hold the setting or parameter of a change.
func (c *column) gives(setting spec.Change) bool {
	return c.setting.Setting == setting.Setting && (c.setting.Param == "" || Settings{c.setting}.assigns(setting))
}

// sameAs reports whether two columns give the same quantity.
func (c *column) sameAs(other column) bool {
	return c.role != ignoredColumn && c.role == other.role && c.setting == other.setting && c.metric == other.metric && c.protocol == other.protocol
}
