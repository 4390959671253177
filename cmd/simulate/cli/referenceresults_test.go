package cli

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"interleave/reports/analysis/metric"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
	"interleave/txnproto/history"
)

func (s source) metricReference(w io.Writer) {
	const perClass, parts, perRun, faults = "Metrics of requests", "Components of latency", "Metrics of the whole run", "Metrics of faults"
	units := [...]string{metric.Rate: "rate", metric.Time: "time", metric.Share: "share", metric.Number: "number", metric.Count: "count"}
	components := map[string]string{}
	for p, d := range s.ofType("txnproto/engine/wire/parts.go", "Part")[:wire.NumParts] {
		components["breakdown_"+wire.Part(p).String()] = d.comment
	}
	inCSV := result.CSVMetrics(nil)
	var notInCSV []string
	rows := map[string][][]string{}
	for _, m := range result.KnownMetrics() {
		if strings.HasPrefix(m.Name, metric.CounterPrefix) || strings.HasPrefix(m.Name, metric.ReasonPrefix) && m.Total {
			continue // These have tables of their own.
		}
		group, name, unit, better := perRun, markdownCode(m.Short), units[m.Unit], ""
		switch {
		case components[m.Short] != "":
			group = parts
		case m.PerClass:
			group = perClass
		case m.Faults:
			group = faults
		}
		if m.Alias != "" {
			name += " or " + markdownCode(m.Alias)
		}
		if m.Total {
			unit = "total " + unit
		}
		if m.Better != metric.Neither {
			better = m.Better.String()
		}
		if !slices.ContainsFunc(inCSV, func(d result.Definition) bool { return d.Name == m.Name }) {
			notInCSV = append(notInCSV, m.Short)
		}
		rows[group] = append(rows[group], []string{name, sentence(cmp.Or(components[m.Short], m.Help, m.Title())), unit, better})
	}
	paragraph(w, "By default, [CSV output](output.md#csv) has all metrics except "+codeList(notInCSV)+".")
	for _, group := range []string{perClass, parts, perRun, faults} {
		fmt.Fprintf(w, "\n### %s\n", group)
		table(w, "Metric, Definition, Kind, Better", rows[group])
	}
}

func (s source) counterReference(w io.Writer) {
	packages := s.registrars()
	counters := map[string][]string{} // by family
	for _, c := range txnproto.Counters() {
		family, name := strings.Join(packages[c.Name], ", "), markdownCode(c.Name)
		if c.Better != "" {
			name = "**" + name + "**"
		}
		counters[family] = append(counters[family], name)
	}
	var rows [][]string
	for _, family := range slices.Sorted(maps.Keys(counters)) {
		rows = append(rows, []string{family, strings.Join(counters[family], ", ")})
	}
	table(w, "Family, Counters", rows)
}

func (s source) reasonReference(w io.Writer) {
	constants := s.ofType("txnproto/abortreason.go", "AbortReason")
	packages := s.registrars()
	var common, own [][]string
	for _, r := range txnproto.Reasons() {
		if name := r.String(); r < txnproto.NumReasons {
			common = append(common, []string{markdownCode(name), s.describe(constants[r])})
		} else {
			own = append(own, []string{markdownCode(name), strings.Join(packages[name], ", "), sentence(r.Help())})
		}
	}
	fmt.Fprint(w, "\n## Common reasons\n")
	table(w, "Reason, Meaning", common)
	fmt.Fprint(w, "\n## Reasons of particular protocols\n")
	table(w, "Reason, Family, Meaning", own)
}

func (s source) checkReference(w io.Writer) {
	rows := s.values(append(s.named("reports/result/checks.go", `\w+Check`), s.named("reports/analysis/checklist/checklist.go", `\w+Check`)...))
	slices.SortFunc(rows, slices.Compare)
	table(w, "Check, Requirement", rows)
}

func (s source) verdictReference(w io.Writer) {
	table(w, "Verdict, Meaning", s.values(s.ofType("reports/result/result.go", "Verdict")))
}

func realTimeReference(w io.Writer) {
	var always, underFaults, unlessClocks []string
	for _, p := range txnproto.AllProtocols() {
		switch {
		case p.Promise == history.StrictSerializable.String():
			always = append(always, p.Name)
		case !p.RealTime:
		case p.Draws&txnproto.DrawsBegin == 0:
			underFaults = append(underFaults, p.Name)
		default:
			unlessClocks = append(unlessClocks, p.Name)
		}
	}
	table(w, "Checked as strict serializable, Protocols", [][]string{
		{"in every run, because they guarantee that level", codeList(always)},
		{"in runs with faults, where they guarantee `serializable`", codeList(underFaults)},
		{"the same, unless they use `--timestamps clock`", codeList(unlessClocks)},
	})
}
