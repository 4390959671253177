package calibrate

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/sheet"
	"interleave/sim/spec"
	"interleave/sim/spec/testbed"
)

// If the spec file is a testbed's header, a column may be one of its macros. Each cell then edits the header for its row,
// and only the conversion knows what that means. Where the edits equal one setting, the column becomes that setting, which
// the user can also give to the calibrated spec. The elements of BenchBase's XML count as macros.

// macroSetting is the Setting of a spec.Change that edits the macro Param.
const macroSetting = "macro"

const algorithmMacro = "CC_ALG"

func (c *column) isMacro() bool { return c.setting.Setting == macroSetting }

// macroNamed returns the macro of the header that a heading spells, or "".
func (v *vocabulary) macroNamed(heading string) string {
	w := wordsOf(heading)
	for _, name := range []string{strings.ToUpper(heading), strings.ToUpper(strings.Join(w, "_")), strings.ToLower(heading), w.key()} {
		if v.macros[name] {
			return name
		}
	}
	return ""
}

// asMacro returns the meaning of the column at position i, given the one that its heading has without a header.
func (h *header) asMacro(heading string, i int, plain column) column {
	name := h.vocabulary.macroNamed(heading)
	isOwn := plain.role != unknownColumn && !plain.renamed
	isOtherWorkload := func(r sheet.Row) bool {
		return !strings.EqualFold(r.Cells[i], "YCSB") && !strings.EqualFold(r.Cells[i], "TPCC")
	}
	switch {
	case name == "", plain.protocol != "", plain.setting.Setting == seedName:
		return plain
	case name != heading && (isOwn || plain.renamed && !strings.Contains(name, "_")): // backoff is not BACKOFF
		return plain
	case isOwn && name == strings.ToLower(name) && h.suits(&plain, i) && (isMethod(name) || slices.Contains(h.cells.Header.Cells, "command")):
		return plain // A warmup with a unit and the rate of csv-wide are not the elements with these names.
	case name == algorithmMacro: // Its cells may also be the simulator's protocols; see editAlgorithms.
		plain.algorithm = true
		return plain
	case name == "WORKLOAD" && slices.ContainsFunc(h.cells.Rows, isOtherWorkload):
		return plain
	}
	c := column{heading: heading, role: settingColumn, setting: spec.Change{Setting: macroSetting, Param: name}}
	if plain.role == settingColumn && (!isOwn || name == "WORKLOAD") && plain.setting.Setting != protocolName && h.suits(&plain, i) {
		c.synonym = plain.setting
	}
	return c
}

// editOf returns the edit in a cell of a macro's column. A synonym lets the cell have a number such as 10M.
func (c *column) editOf(cell string) (Settings, error) {
	if sheet.IsBlank(cell) || len(cell) > maxHeadingBytes {
		return nil, fmt.Errorf("%s: %q is not allowed: want a value for the testbed's file", c.heading, excerpt(cell))
	}
	if parsed, err := (&column{setting: c.synonym}).settingsOf(cell); c.synonym.Setting != "" && err == nil {
		cell = parsed[0].Value
	}
	return Settings{{Setting: macroSetting, Param: c.setting.Param, Value: cell}}, nil
}

// load returns the spec file with the given flags, which may include edits of a header.
func (s Source) load(flags Settings) (*spec.Spec, error) {
	loaded, err := s.Load(flags.without(macroSetting))
	if err != nil || s.Testbed == nil {
		return loaded, err
	}
	var edits []testbed.Setting
	for _, c := range flags {
		if c.Setting == macroSetting {
			edits = append(edits, testbed.Setting{Key: c.Param, Value: c.Value})
		}
	}
	file, err := s.Testbed.Edit(edits)
	if err != nil {
		return nil, err
	}
	return loaded, loaded.LoadTestbed(file)
}

// resolveMacros replaces each column of a macro by a setting that gives the same runs, if there is one.
func (g *grouper) resolveMacros() error {
	if err := g.editAlgorithms(); err != nil {
		return err
	}
	t := g.table
	var edited []string
	for i := range t.columns {
		c := &t.columns[i]
		if !c.isMacro() {
			continue
		}
		candidates := g.candidatesFor(i)
		at := slices.IndexFunc(candidates, func(setting spec.Change) bool { return g.equivalent(c.setting, setting) })
		if at < 0 {
			if err := g.checkEmptyEdits(i); err != nil {
				return err
			}
			edited = append(edited, c.setting.Param)
			continue
		}
		for _, m := range t.measurements {
			m.settings = m.settings.renamed(c.setting, candidates[at])
		}
		c.setting, c.renamed = candidates[at], true
		t.notes.add(fmt.Sprintf("reading %s as %s", c.title(i), c.meaning()))
	}
	if edited != nil {
		t.notes.add(fmt.Sprintf("converting %s with each row's %s", g.source.Testbed.Name, strings.Join(edited, ", ")))
	}
	return nil
}

// algorithmNumber matches a value of CC_ALG that only the header's constants explain.
var algorithmNumber = whole(`\d{1,9}`)

// editAlgorithms treats a cell of CC_ALG as an edit where that differs from choosing its protocol: an #if may test it, or
// another macro may select a variant.
func (g *grouper) editAlgorithms() error {
	i := slices.IndexFunc(g.table.columns, func(c column) bool { return c.algorithm })
	for _, m := range g.table.measurements {
		isNumber := i >= 0 && algorithmNumber().MatchString(m.Cells[i])
		if i < 0 || !isNumber && !testbed.IsAlgorithm(m.Cells[i]) {
			continue
		}
		edit := spec.Change{Setting: macroSetting, Param: algorithmMacro, Value: m.Cells[i]}
		flags := g.flagsWith(m.settings)
		chosen, errChosen := g.expand(flags)
		edited, err := g.expand(append(flags.without(protocolName), edit))
		switch {
		case err != nil && (isNumber || errChosen == nil):
			return cellError(m.Number, i, err)
		case err == nil && (isNumber || !sameRuns(chosen.runs, edited.runs)): // rowsOf reports any other error
			m.settings = m.settings.overriddenBy(Settings{edit, {Setting: protocolName, Value: edited.runs[0].Protocol}})
		}
	}
	return nil
}

// flagsWith returns the flags of a row that has the given cells.
func (g *grouper) flagsWith(cells Settings) Settings {
	return g.source.Flags.overriddenBy(cells.without(g.method...).without(seedName))
}

func sameRuns(a, b []spec.Run) bool {
	return slices.EqualFunc(a, b, func(a, b spec.Run) bool { return a.Identity() == b.Identity() })
}

// candidatesFor returns the settings that may equal the macro of the column at position i: the synonym of its heading and,
// if it varies, those that have its value in every row.
func (g *grouper) candidatesFor(i int) (candidates Settings) {
	c, whole := &g.table.columns[i], row{measurements: g.table.measurements}
	if c.synonym.Setting != "" {
		candidates = Settings{c.synonym}
	}
	if !whole.differsIn(i) {
		return candidates
	}
	names := slices.DeleteFunc(slices.Clone(spec.RunSettings()), isMethod)
	for _, m := range whole.measurements {
		e, err := g.expand(g.flagsWith(m.settings))
		names = slices.DeleteFunc(names, func(name string) bool {
			return err != nil || !slices.Contains(m.settings, spec.Change{Setting: macroSetting, Param: c.setting.Param, Value: e.runs[0].Get(name)})
		})
	}
	for _, name := range names {
		candidates = append(candidates, spec.Change{Setting: name})
	}
	return candidates
}

// equivalent reports whether every row has the same runs if a setting, which some row uses, takes the place of a macro.
func (g *grouper) equivalent(macro, setting spec.Change) (used bool) {
	for _, m := range g.table.measurements {
		flags := g.flagsWith(m.settings).except(Settings{setting}.assigns) // A column takes precedence over a flag.
		edited, errEdited := g.expand(flags)
		given, errGiven := g.expand(flags.renamed(macro, setting))
		if m.settings.assigns(setting) || errEdited != nil || errGiven != nil || !sameRuns(edited.runs, given.runs) {
			return false
		}
		used = used || !given.unused.assigns(setting)
	}
	return used
}

// renamed returns s with the value of one setting or parameter assigned to another.
func (s Settings) renamed(from, to spec.Change) Settings {
	s = slices.Clone(s)
	if i := slices.IndexFunc(s, Settings{from}.assigns); i >= 0 {
		s[i].Setting, s[i].Param = to.Setting, to.Param
	}
	return s
}

// checkEmptyEdits is checkEmptyCells for the macro of the column at position i. A cell may be empty only if the value
// above it, with which it may have been merged, would make no difference.
func (g *grouper) checkEmptyEdits(i int) error {
	c := &g.table.columns[i]
	var above Settings
	for _, m := range g.table.measurements {
		if at := slices.IndexFunc(m.settings, Settings{c.setting}.assigns); at >= 0 {
			above = m.settings[at : at+1]
			continue
		}
		empty, err := g.expand(g.flagsWith(m.settings))
		filled, _ := g.expand(g.flagsWith(m.settings.overriddenBy(above)))
		if err == nil && !sameRuns(empty.runs, filled.runs) {
			return cellError(m.Number, i, fmt.Errorf("%s: the cell is empty: want a value", c.heading))
		}
	}
	return nil
}
