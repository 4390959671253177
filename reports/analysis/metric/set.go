package metric

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/message"
	"interleave/reports/analysis/percentile"
)

// Set is the metrics, of class All, that expressions can name. They can also name any percentile of latency.
type Set []Metric

// Parse reads NAME or CLASS.NAME. NAME is a CSV name, with or without _ns, or a short name such as
// p99. Its case is ignored, and spaces and hyphens stand for underscores. A total may be followed by
// /commit.
func (s Set) Parse(text string) (Metric, error) {
	text = strings.TrimSpace(input.Unquote(text))
	at := strings.LastIndex(text, "/")
	if at < 0 || "/"+normalize(text[at+1:]) != PerCommitSuffix {
		return s.parse(text)
	}
	m, err := s.parse(strings.TrimSpace(text[:at]))
	if err == nil && !m.Total {
		return Metric{}, fmt.Errorf("metric %q is not allowed: want a total before /commit, such as fsyncs or message_count; %s is not one", text, m)
	}
	return m.PerCommit(), err
}

func (s Set) parse(text string) (Metric, error) {
	if m, ok := s.find(text); ok {
		return m, nil
	}
	// Both a class (transfer.sql) and a name (p99.9) may contain dots.
	for i, c := range text {
		if c != '.' || i == 0 {
			continue
		}
		m, ok := s.find(text[i+1:])
		if !ok {
			continue
		}
		if m.Class = strings.TrimSpace(text[:i]); m.Class != All && !m.PerClass {
			return Metric{}, fmt.Errorf("metric %q is not measured per class: want %s without a class, or one of %s",
				text, m.Short, strings.Join(s.choices(true), ", "))
		}
		return m, nil
	}
	return Metric{}, s.unknown(text)
}

func normalize(name string) string {
	return strings.Join(strings.Fields(strings.ReplaceAll(strings.ToLower(name), "-", " ")), "_")
}

func (s Set) find(name string) (Metric, bool) {
	name = strings.Replace(normalize(name), "latency.p", "latency_p", 1) // as in JSON
	if p, ok := ParsePercentile(name); ok {
		return Percentile(p), true
	}
	for _, m := range s {
		if name == m.Short || name == normalize(m.Name) || name+"_ns" == m.Name {
			return m, true
		}
	}
	for _, m := range s {
		if m.Alias != "" && name == normalize(m.Alias) {
			return m, true
		}
	}
	return Metric{}, false
}

// unknown returns the error for a name that is not in s. It lists the metrics only if it cannot tell which was meant.
func (s Set) unknown(text string) error {
	meant := s.Meant(text)
	if meant == nil && resemblesPercentile().MatchString(text) {
		return fmt.Errorf("metric %q is unknown: want a percentile above p0 and below p100 with at most %d decimals, such as p95 or p99.99",
			text, percentile.Decimals)
	}
	if meant != nil {
		return message.Errorf("metric %q is unknown (did you mean \"%s\"?)%v", text, strings.Join(meant, `" or "`),
			message.CommandLineOnly(": want a metric that simulate list metrics names"))
	}
	return fmt.Errorf("metric %q is unknown: want NAME or CLASS.NAME with one of %s; or, without a class, %s",
		text, strings.Join(s.choices(true), ", "), strings.Join(s.choices(false), ", "))
}

// choices lists the short names of the metrics that are, or are not, measured per class.
func (s Set) choices(perClass bool) []string {
	var list []string
	for _, m := range s {
		name := m.Short
		if strings.HasPrefix(name, "breakdown_") {
			name = "breakdown_PART"
		} else if strings.HasPrefix(name, ReasonPrefix) && m.Total {
			name = ReasonPrefix + "REASON"
		} else if strings.HasPrefix(name, CounterPrefix) {
			name = CounterPrefix + "NAME"
		}
		if m.PerClass == perClass {
			list = append(list, name)
		}
	}
	return slices.Compact(list)
}

// MustParse is like Parse, but panics on an error. It is for names that are constants in the source code.
func (s Set) MustParse(name string) Metric {
	m, err := s.Parse(name)
	if err != nil {
		panic(err)
	}
	return m
}

// ParseStored is like Parse, for a name that was read from a file. The program that wrote the file may have had
// other protocols, so ParseStored also accepts an abort reason or a counter that is not in s, and derives the
// metric from its name alone.
func (s Set) ParseStored(name string) (Metric, error) {
	m, err := s.Parse(name)
	if err != nil && MayBeOfProtocol(name) {
		base, perCommit := strings.CutSuffix(input.Printable(name), PerCommitSuffix)
		m, err = Named(base), nil
		if m.Unit, m.Total = Count, perCommit; strings.HasSuffix(base, "_ns") {
			m.Unit = Time
		}
		m = m.PerCommit()
	}
	return m, err
}

// MayBeOfProtocol reports whether text may name an abort reason or a counter.
func MayBeOfProtocol(text string) bool {
	text = normalize(text)
	return strings.Contains(text, ReasonPrefix) || strings.Contains(text, CounterPrefix)
}
