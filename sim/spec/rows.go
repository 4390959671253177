package spec

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/param"
	"interleave/internal/base/parts"
	"interleave/internal/base/settingtable"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/policies"
	"interleave/workloads/pgbench"
)

const rowsName = "rows"

func rowsField() Field {
	return Field{
		Name: rowsName, Kind: KindText, Many: true,
		Want: "NAME = PROTOCOL, optionally with values of settings and parameters and a colour, such as Oldest = 2pl victim=oldest colour=red",
		Help: "named variants of the protocols, which are the only ones to run, in the order of the tables and legends",
	}
}

// colourKeys are the spellings of the word with which a row chooses its colour.
var colourKeys = []string{"colour", "color"}

// parseRow splits an entry of the setting rows, such as "Ours = 2pl victim=oldest colour=red". It validates nothing, and
// leaves the position unset.
func parseRow(text string) result.Row {
	name, definition, _ := strings.Cut(text, " = ")
	row := result.Row{Name: name, Definition: definition}
	words := strings.Fields(definition)
	for i, word := range words {
		if key, value, _ := strings.Cut(word, "="); i > 0 && value != "" && slices.Contains(colourKeys, key) {
			row.Definition = strings.Join(slices.Delete(words, i, i+1), " ")
			row.Colour = strings.ToLower(value)
			break
		}
	}
	return row
}

// splitRow checks the name, the protocol and the colour of a row. It cannot check the settings, because fieldTable refers to it, which
// would create an initialization cycle.
func splitRow(text string) (result.Row, *txnproto.Protocol, error) {
	row := parseRow(text)
	words := strings.Fields(row.Definition)
	if len(words) == 0 {
		f := rowsField()
		return row, nil, f.invalid(text)
	}
	p, err := ProtocolNamed(words[0])
	if err != nil {
		return row, nil, fmt.Errorf("%s: %s: %w", rowsName, row.Name, err)
	}
	switch {
	case row.Colour == "":
	case slices.ContainsFunc(colourKeys, func(key string) bool { return hasParam(p.Params, key) && strings.Contains(text, " "+key+"=") }):
		row = result.Row{Name: row.Name, Definition: strings.TrimPrefix(text, row.Name+" = ")}
	case !slices.Contains(settingtable.RowColours, row.Colour):
		return row, nil, fmt.Errorf("%s: %s: colour: %.80q is not allowed: want one of %s", rowsName, row.Name, row.Colour, strings.Join(settingtable.RowColours, ", "))
	}
	return row, p, nil
}

// Rows returns the named rows of the experiment, or nil.
func (s *Spec) Rows() []result.Row {
	var rows []result.Row
	for i, text := range s.given[rowsName].values {
		row, _, _ := splitRow(text) // the parser has validated it
		row.Position = i + 1
		rows = append(rows, row)
	}
	return rows
}

// A namedRow is an entry of the setting rows. If the spec gives all of its values, the row selects runs of the spec's
// sweep. Otherwise it has a sweep of its own, in which its values replace those of the spec.
type namedRow struct {
	name, text string
	protocol   *txnproto.Protocol
	given      assignments // one value for each key
	replaces   []string    // the sorted keys of given whose values the spec does not give
}

func (row *namedRow) selects() bool { return len(row.replaces) == 0 }

// parseRows returns the rows of the assignments.
func (a assignments) parseRows() (rows []namedRow, err error) {
	inSpec := map[keyValue]bool{}
	for _, key := range sortedKeys(a) {
		for _, value := range a[key].values {
			inSpec[keyValue{key, value}] = true
		}
	}
	for _, text := range a[rowsName].values {
		split, protocol, _ := splitRow(text) // the parser has validated it
		row := namedRow{name: split.Name, text: text, protocol: protocol, given: assignments{}}
		for _, word := range joinValues(strings.Fields(split.Definition)[1:]) {
			if err := row.assign(word); err != nil {
				return nil, row.errorIn(err)
			}
		}
		row.replaces = slices.DeleteFunc(sortedKeys(row.given), func(key string) bool {
			return inSpec[keyValue{a.keyFor(key), row.given[key].values[0]}]
		})
		rows = append(rows, row)
	}
	return rows, nil
}

// joinValues rejoins the values that contain spaces, such as 2 ms and closed loop.
func joinValues(words []string) (pairs []string) {
	for _, word := range words {
		if pairs == nil || strings.Contains(word, "=") {
			pairs = append(pairs, word)
		} else {
			pairs[len(pairs)-1] += " " + word
		}
	}
	return pairs
}

// errorIn attributes an error to the row. The result is no conflict, so no setting of the spec is dropped to resolve it.
func (row *namedRow) errorIn(err error) error {
	return errors.New(rowsName + ": " + row.name + ": " + err.Error())
}

// isRowDesign reports whether a setting is a design choice, which a row prefers to a parameter of the same name.
func isRowDesign(setting string) bool {
	return setting == "retry" || setting == "full-replication" || parts.Is(setting)
}

// assign parses NAME=VALUE. NAME is a parameter of the row's protocol, or else a setting, or else a workload parameter.
func (row *namedRow) assign(word string) error {
	name, value, ok := strings.Cut(word, "=")
	if slices.Contains(colourKeys, name) && !hasParam(row.protocol.Params, name) { // splitRow has taken the first
		return fmt.Errorf("%q is not allowed: want one colour, such as %s=red", word, name)
	}
	if !ok {
		return fmt.Errorf("%q has no value: want NAME=VALUE, without spaces around the =", word)
	}
	ofPolicy, _ := policies.FindParam(policies.OwnersAmong(policies.All()), name)
	name = strings.TrimPrefix(name, row.protocol.Name+".")
	key := names.Resolve(name)
	switch f, err := fieldNamed(key); {
	case hasParam(row.protocol.Params, name) && !isRowDesign(name):
		if _, err := txnproto.NewParams(row.protocol.Name, row.protocol.Params, map[string]string{name: value}); err != nil {
			return err
		}
		key = "param." + row.protocol.Name + "." + name
	case err != nil && slices.ContainsFunc(workloadNames(), func(w string) bool { return hasParam(workloadParams(w), name) }):
		key = "workload-param." + name
	case err != nil && ofPolicy != "":
		key = "param." + ofPolicy
	case err != nil:
		return fmt.Errorf("%q is unknown%s: want a setting, a workload parameter or a parameter of %s (%s)", name,
			names.Suggestion(name, slices.Concat(param.Names(row.protocol.Params), lockstepNames())), row.protocol.Name, paramNames(row.protocol.Params))
	case f.Outside || f.embedded || f.Kind == KindMap || slices.Contains([]string{"protocol", "seed", pgbench.ScriptsName, pgbench.SchemaName}, key):
		return fmt.Errorf("%s cannot be set in a row: want it as a key of the spec", name)
	}
	if row.given.has(key) {
		return fmt.Errorf("%s is given twice", name)
	}
	p := parser{source: fromSpecFile, given: row.given, notes: &notes{}}
	p.files = inputFiles{fsys: noFiles{}, notes: p.notes}
	if err := p.setKey(key, value); err != nil {
		return err
	}
	if len(row.given[key].values) != 1 {
		return fmt.Errorf("%s: %q is a list: want one value, and another row for each further value", name, value)
	}
	return nil
}

// noFiles are the files that a row can read. A saved spec has the row as it was written, without their contents.
type noFiles struct{}

// Open implements fs.FS.
func (noFiles) Open(string) (fs.File, error) { return nil, errors.New("a row cannot name a file") }

// keyFor returns the key under which the assignments give a row's key. A protocol's parameter may be given without the
// protocol's name.
func (a assignments) keyFor(key string) string {
	if strings.HasPrefix(key, "param.") && !a.has(key) {
		return "param" + key[strings.LastIndexByte(key, '.'):]
	}
	return key
}

// matches reports whether a run has the row's protocol and values.
func (row *namedRow) matches(r *Run) bool {
	return r.Protocol == row.protocol.Name && !slices.ContainsFunc(sortedKeys(row.given), func(key string) bool {
		return valueAt(r, key) != row.given[key].values[0]
	})
}

// with returns the assignments of a row's own sweep.
func (a assignments) with(row *namedRow) assignments {
	own := maps.Clone(a)
	if row.given.has("requests") || row.given.has("duration") { // either replaces the other
		delete(own, "requests")
		delete(own, "duration")
	}
	maps.Copy(own, row.given)
	own["protocol"] = a.onlyProtocol(row.protocol.Name)
	return own
}

// dropOverriddenRows removes the rows of a spec file that set a value which a flag excludes. The rows that remain mean
// the same in a saved spec, which does not record where a setting came from.
func (s *Spec) dropOverriddenRows(rows []namedRow) []namedRow {
	entry := s.given[rowsName]
	entry.values = nil
	kept := slices.DeleteFunc(rows, func(row namedRow) bool {
		for _, key := range row.replaces {
			if s.given[s.given.keyFor(key)].source <= entry.source {
				continue
			}
			s.notes.add(fmt.Sprintf("ignoring the row %s from the %v: it conflicts with %s", row.name, entry.source, s.given.describe(s.given.keyFor(key))))
			return true
		}
		return false
	})
	for _, row := range kept {
		entry.values = append(entry.values, row.text)
	}
	s.given[rowsName] = entry
	if len(kept) == 0 {
		delete(s.given, rowsName)
	}
	return kept
}

// rowProtocols returns the distinct protocols of the rows.
func (a assignments) rowProtocols() (all []string) {
	for _, text := range a[rowsName].values {
		if _, p, _ := splitRow(text); !slices.Contains(all, p.Name) {
			all = append(all, p.Name)
		}
	}
	return all
}
