package spec

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/base/registry"
	"interleave/internal/base/settingtable"
	"interleave/internal/base/shell"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/policies"
)

// A migration turns a stored spec or link into one of this release, in two steps. While the text is read, the parser
// hands it the settings and parameters that no longer exist. Once all settings and the version are known, Spec.migrate
// rewrites what has changed its meaning. After that, the version only selects defaults.
type migration struct {
	// retired names the retired settings that the text gives.
	retired []string
	// retiredValues has the values of those that it gives as keys, for the conditions that test them.
	retiredValues map[string][]string
	// hasConditionals is set if the text has conditional settings, until Spec.migrate has rewritten them.
	hasConditionals bool
	// calvinCommit has the values of the parameter calvin.commit, under the key commit, until Spec.migrate has moved them.
	calvinCommit assignments
}

var assignedWord = regexp.MustCompile(`\s+[\w-]+=\S+`)

// drop notes that a retired setting is ignored, and returns the values in its text.
func (m *migration) drop(setting, text string, n *notes) (values []string) {
	m.retired = append(m.retired, setting)
	for value := range strings.SplitSeq(text, ",") {
		value = input.Unquote(strings.TrimSpace(value))
		// Any value of collapse-guard selected the former stopping rule.
		if value != settingtable.Default(setting) || setting == collapseGuardName {
			n.addFormerRule(setting + "=" + input.Printable(value))
		}
		values = append(values, value)
	}
	return values
}

// withoutRetired returns the texts of a setting without their references to retired settings, which it notes. It
// returns nothing for a retired setting itself. Conditional settings depend on the others, so they are left for Spec.migrate.
func (m *migration) withoutRetired(name string, texts []string, n *notes) (kept []string) {
	m.hasConditionals = m.hasConditionals || name == conditionalName
	dropWord := func(word string) string {
		setting, value, _ := strings.Cut(strings.TrimSpace(word), "=")
		if !settingtable.IsRetired(setting) {
			return word
		}
		m.drop(setting, value, n)
		return ""
	}
	for _, text := range texts {
		switch {
		case settingtable.IsRetired(name):
			if m.retiredValues == nil {
				m.retiredValues = map[string][]string{}
			}
			m.retiredValues[name] = append(m.retiredValues[name], m.drop(name, text, n)...)
		case name == rowsName:
			kept = append(kept, assignedWord.ReplaceAllStringFunc(text, dropWord))
		case name == togetherName || name == "x" || name == "panels":
			if others := slices.DeleteFunc(strings.Split(text, ","), settingtable.IsRetired); len(others) > 0 {
				kept = append(kept, strings.Join(others, ","))
			}
		default:
			kept = append(kept, text)
		}
	}
	return kept
}

// noteFormerRules notes the rules of the spec's version that would have applied to the runs.
func (s *Spec) noteFormerRules(runs []Run) {
	u := upgraderOf(s.given)
	for _, release := range releases[s.given.releaseIndex():] {
		for _, rule := range release.rules {
			differs := func(r *Run) bool {
				if strings.Contains(rule.setting, ".") {
					return rule.isParamOf(r) && r.Param[rule.setting] == ""
				}
				return u.applies(&rule, r) && (settingtable.IsRetired(rule.setting) || r.Uses(rule.setting) && r.Get(rule.setting) != rule.value)
			}
			isGiven := s.given.has(rule.setting) || slices.Contains(s.migration.retired, rule.setting)
			if !isGiven && anyRun(runs, differs) {
				s.notes.addFormerRule(rule.setting + "=" + rule.value)
			}
		}
	}
}

// migrate rewrites the assignments that would describe another experiment in this release. Doing so again changes nothing,
// so a printed spec can keep its version. It leaves invalid settings for Expand to report.
func (s *Spec) migrate() {
	s.migrateConditionals()
	s.moveCalvinCommit()
	switch s.given.version() {
	case "0.1.0", "0.2.0", "0.3.0", "0.4.0":
		s.dropIgnoredPageWrites()
		s.keepUnnamedRuns()
	case "0.5.0":
		s.keepZoneWeights()
		s.keepUnnamedRuns()
	case "0.6.0":
		s.keepUnnamedRuns()
	}
}

// migrateConditionals removes the retired settings and calvinCommit from the stored conditional settings.
func (s *Spec) migrateConditionals() {
	entry, ok := s.given[conditionalName]
	if !ok || !s.migration.hasConditionals {
		return
	}
	s.migration.hasConditionals = false
	var kept []string
	for _, text := range entry.values {
		kept = append(kept, s.migrateConditional(text, entry.source)...)
	}
	s.given[conditionalName] = assignment{values: kept, source: entry.source}
	if kept == nil {
		delete(s.given, conditionalName)
	}
}

// migrateConditional returns the entries that replace one.
func (s *Spec) migrateConditional(text string, from source) (entries []string) {
	words := shell.Split(text)
	arrow := slices.Index(words, conditionalArrow)
	isRemoved := func(word string) bool {
		key, _, _ := strings.Cut(word, "=")
		return settingtable.IsRetired(key) || isCalvinCommitKey(key)
	}
	if arrow < 1 || arrow == len(words)-1 || !slices.ContainsFunc(words, isRemoved) {
		return []string{text}
	}
	when, canHold := s.migration.currentConditions(words[:arrow])
	if !canHold {
		return nil
	}
	var then, ofCalvin []string
	for _, word := range words[arrow+1:] {
		switch key, value, _ := strings.Cut(word, "="); {
		case settingtable.IsRetired(key):
			s.migration.drop(key, value, &s.notes)
		case !isCalvinCommitKey(key):
			then = append(then, word)
		case s.migration.calvinCommit == nil: // The parameter takes precedence if it is given for all runs.
			ofCalvin = []string{"commit=" + value}
		}
	}
	add := func(when, then []string) {
		if then != nil {
			entries = append(entries, joinAssignments(when)+" "+conditionalArrow+" "+joinAssignments(then))
		}
	}
	if when != nil {
		add(when, then)
	} else { // An entry needs a condition.
		for _, protocol := range s.given.valuesOf("protocol") {
			add([]string{"protocol=" + protocol}, then)
		}
	}
	if !slices.ContainsFunc(when, func(word string) bool { return strings.HasPrefix(word, "protocol=") }) {
		when = append(when, "protocol=calvin")
	}
	if ofCalvin != nil && slices.ContainsFunc(when, func(word string) bool { return strings.EqualFold(word, "protocol=calvin") }) {
		add(when, ofCalvin)
		if own := s.given["commit"]; isDefaultCommit(own) && own.source <= from {
			delete(s.given, "commit") // It would take precedence.
		}
	}
	return entries
}

// joinAssignments joins NAME=VALUE words, and quotes their values.
func joinAssignments(words []string) string {
	quoted := slices.Clone(words)
	for i, word := range words {
		if key, value, _ := strings.Cut(word, "="); value != "" {
			quoted[i] = key + "=" + shell.Quote(value)
		}
	}
	return strings.Join(quoted, " ")
}

// currentConditions decides the conditions on what no longer exists, and returns the others. Of a sweep of a retired
// setting, only the runs with the current behaviour remain.
func (m *migration) currentConditions(words []string) (kept []string, canHold bool) {
	commits := m.calvinCommit["commit"].values
	for _, word := range words {
		key, value, _ := strings.Cut(word, "=")
		given := strings.Join(m.retiredValues[key], ",")
		switch {
		case isCalvinCommitKey(key) && len(commits) > 1: // moveCalvinCommit makes it a sweep of commit.
			kept = append(kept, "commit="+value)
			continue
		case isCalvinCommitKey(key):
			given = strings.Join(commits, ",")
		case !settingtable.IsRetired(key):
			kept = append(kept, word)
			continue
		case len(m.retiredValues[key]) > 1:
			given = settingtable.Default(key)
		}
		if !strings.EqualFold(value, given) {
			return nil, false
		}
	}
	return kept, true
}

// sweptRuns returns the runs of the spec's own sweep, before its rows and any validation, or nil if it has none.
func (s *Spec) sweptRuns() []Run {
	w, err := newSweep(s.given, s.MaxRuns)
	if err != nil {
		return nil
	}
	runs, err := w.expand()
	if err != nil {
		return nil
	}
	return runs
}

// dropIgnoredPageWrites limits page-writes=commit to the protocols with which it can take effect. Up to version 0.4, the
// others ignored it. If the spec also has the value later, they keep those runs, and the sweep skips the rest.
func (s *Spec) dropIgnoredPageWrites() {
	const name = "page-writes"
	entry := s.given[name]
	if !slices.Contains(entry.values, "commit") { // value: the only one that was ignored
		return
	}
	var forcing, ignoring []string
	for _, r := range s.sweptRuns() {
		if r.Design().cannotForcePages() != "" {
			ignoring = append(ignoring, r.Protocol)
		} else if r.PageWrites == "commit" { // value: as above
			forcing = append(forcing, r.Protocol)
		}
	}
	if ignoring == nil || forcing != nil && len(entry.values) > 1 {
		return
	}
	delete(s.given, name)
	for _, protocol := range slices.Compact(slices.Sorted(slices.Values(forcing))) {
		s.given.addForProtocol(protocol, name+"=commit", entry.source)
	}
	ignoring = slices.Compact(slices.Sorted(slices.Values(ignoring)))
	s.notes.add(fmt.Sprintf("%s commit has no effect with protocol %s, as in version %s", name, strings.Join(ignoring, ", "), s.given.version()))
}

// addForProtocol adds a conditional setting, as NAME=VALUE, for the runs of one protocol.
func (a assignments) addForProtocol(protocol, pair string, from source) {
	entry := a[conditionalName]
	text := "protocol=" + protocol + " " + conditionalArrow + " " + pair
	a[conditionalName] = assignment{values: append(slices.Clone(entry.values), text), source: max(entry.source, from)}
}

// keepUnnamedRuns covers the rows of versions up to 0.6, which only selected among the runs of the sweep. The default
// protocols ran beside them, and a row with a value that no run had was empty.
func (s *Spec) keepUnnamedRuns() {
	entry, ok := s.given[rowsName]
	rows, err := s.given.parseRows()
	if !ok || err != nil {
		return
	}
	if !s.given.has("protocol") {
		withoutRows := maps.Clone(s.given)
		delete(withoutRows, rowsName)
		s.given["protocol"] = assignment{values: strings.Split(withoutRows.get("protocol"), ","), source: entry.source}
	}
	// Those versions refused other keys, so a row with one was written for a later release.
	isLaterKey := func(key string) bool { return !isRowDesign(key) && !strings.HasPrefix(key, "param.") }
	runs := s.sweptRuns()
	var kept []string
	for _, row := range rows {
		if runs == nil || row.selects() || slices.ContainsFunc(row.replaces, isLaterKey) || anyRun(runs, row.matches) {
			kept = append(kept, row.text)
		} else {
			s.notes.add(fmt.Sprintf("the row %s has no runs: in version %s, a row only selects among the runs of the sweep", row.name, s.given.version()))
		}
	}
	s.given[rowsName] = assignment{values: kept, source: entry.source}
	if kept == nil {
		delete(s.given, rowsName)
	}
}

// keepZoneWeights covers version 0.5, in which dc:2 in client-zones was a weight even if the network had a zone dc-2. It
// scales such weights until they have no other reading.
func (s *Spec) keepZoneWeights() {
	entry, ok := s.given[clientZonesName]
	if !ok {
		return
	}
	values := slices.Clone(entry.values)
	for _, network := range slices.Concat(s.given["network"].values, s.given[regionsName].values) {
		for i, text := range values {
			if weights, isAmbiguous := unambiguousWeights(text, network); isAmbiguous {
				values[i] = weights
				s.notes.add(fmt.Sprintf("%s: %s has weights in version %s, and is now written %s", clientZonesName, text, s.given.version(), weights))
			}
		}
	}
	s.given[clientZonesName] = assignment{values: values, source: entry.source}
}

// calvinCommit is the parameter that the setting commit replaced.
const calvinCommit = "calvin.commit"

// isCalvinCommit reports whether a parameter's name stands for calvinCommit. A user's protocol may have one named commit.
func isCalvinCommit(name string) bool {
	if name != "commit" {
		return name == calvinCommit
	}
	return !slices.ContainsFunc(policies.AllOwners(), func(o policies.Owner) bool { return hasParam(o.Params, name) })
}

// isCalvinCommitKey is isCalvinCommit for a key of assignments.
func isCalvinCommitKey(key string) bool {
	name, isParam := strings.CutPrefix(key, "param.")
	return isParam && isCalvinCommit(name)
}

func isDefaultCommit(a assignment) bool { return slices.Equal(a.values, []string{commit.Default}) }

// setCalvinCommit parses values of calvinCommit as those of the setting commit.
func (m *migration) setCalvinCommit(p parser, texts []string) error {
	if m.calvinCommit == nil {
		m.calvinCommit = assignments{}
	}
	p.given = m.calvinCommit
	return p.setAll("commit", texts, true)
}

// moveCalvinCommit replaces calvinCommit by the setting commit, for the runs of calvin.
func (s *Spec) moveCalvinCommit() {
	entry, ok := s.migration.calvinCommit["commit"]
	s.migration.calvinCommit = nil
	own, isGiven := s.given["commit"]
	protocols := s.given.valuesOf("protocol")
	if !ok || isDefaultCommit(entry) || !slices.Contains(protocols, "calvin") || isGiven && (!isDefaultCommit(own) || own.source > entry.source) {
		return
	}
	delete(s.given, "commit")
	switch {
	case len(protocols) == 1:
		s.given["commit"] = entry
	case len(entry.values) == 1:
		s.given.addForProtocol("calvin", "commit="+entry.values[0], entry.source)
	default: // A conditional setting cannot be swept, so the other protocols gain runs. They keep those with the default.
		if !slices.Contains(entry.values, commit.Default) {
			entry.values = append(entry.values, commit.Default)
		}
		s.given["commit"] = entry
		s.notes.add("the sweep of " + calvinCommit + " is now one of commit, which applies to all protocols")
	}
}

// migrateCalvinCommit replaces calvinCommit in a stored run by the setting commit.
func migrateCalvinCommit(r *Run) {
	if name := r.Param[calvinCommit]; name != "" && name != commit.Default && registry.Is(registry.Protocol, r.Protocol, "calvin") {
		r.Commit = name
	}
	delete(r.Param, calvinCommit)
}
