package spec

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/settingtable"
	"interleave/workloads/pgbench"
)

// MarshalJSON writes the settings under their names in a spec file, in the order of Fields. It omits
// unset and unused settings, the defaults that will follow the number of clients, and the paths of output files.
func (r Run) MarshalJSON() ([]byte, error) {
	var b bytes.Buffer
	b.WriteByte('{')
	for i := range fieldTable {
		f := &fieldTable[i]
		text := f.get(&r)
		// The JSON is also a spec file. It gives the warm-up, which turns off shorten unless that is given too.
		omitted := f.row.OmitDefault && f.Name != shortenName && text == f.Default && text == f.defaultIn(&r)
		if f.Outside || text == "" || !f.usedIn(&r) || f.Name == "extend" && text == extendNone || omitted || f.followsLoad(&r) {
			continue
		}
		if b.Len() > 1 {
			b.WriteByte(',')
		}
		fmt.Fprintf(&b, "%q:", f.Name)
		v, err := f.json(&r)
		if err != nil {
			return nil, err
		}
		b.Write(v)
	}
	b.WriteByte('}')
	return b.Bytes(), nil
}

// UnmarshalJSON reads the output of MarshalJSON. Absent settings get their defaults, or the values
// that match the releases without them. It ignores the settings that no longer exist, and does not validate the run.
func (r *Run) UnmarshalJSON(data []byte) error {
	var raw map[string]json.RawMessage
	if err := json.Unmarshal(data, &raw); err != nil {
		return err
	}
	*r = Run{Bandwidth: Unset, RPCsInFlight: Unset}
	var stated []*Field // those of loadDependentSettings
	_, hasSQL := raw[pgbench.FilesName]
	for i := range fieldTable {
		f := &fieldTable[i]
		v, ok := raw[f.Name]
		if !ok && f.Name == pgbench.StartName && hasSQL {
			v, ok = json.RawMessage(`"`+formerStart+`"`), true
		}
		if !ok {
			if f.Default == "" || f.shorthand {
				continue
			}
			if f.Name == starvationRuleName { // its default follows the threshold
				continue
			}
			value := cmp.Or(f.row.IfAbsent, f.firstDefault())
			if r.Peak && slices.Contains(loadDependentSettings, f.Name) {
				value = f.defaultIn(r)
			}
			if err := f.set(r, value); err != nil {
				return err
			}
			continue
		}
		delete(raw, f.Name)
		if slices.Contains(loadDependentSettings, f.Name) {
			stated = append(stated, f)
		}
		if err := f.setJSON(r, v); err != nil {
			return err
		}
	}
	for _, row := range settingtable.Retired {
		delete(raw, row.Name)
	}
	migrateCalvinCommit(r)
	if len(raw) > 0 {
		return fmt.Errorf("spec: unknown field %q", sortedKeys(raw)[0])
	}
	if r.Duration > 0 {
		r.Requests = 0
	}
	takeClientsAsMinimum(r)
	for _, f := range stated {
		if f.hasProvisionalDefault(r) { // MarshalJSON would have omitted it, had it not been given.
			r.origin.give(f.Name)
		}
	}
	return r.ApplyFixedSettings()
}

// json returns the field's value in r as a JSON value of the matching type.
func (f *Field) json(r *Run) ([]byte, error) {
	text := f.get(r)
	switch f.Kind {
	case KindWhole, KindNumber, KindBool:
		if f.keyword != "" && text == f.keyword {
			return json.Marshal(text)
		}
		return []byte(text), nil
	case KindMap:
		m := map[string]string{}
		for _, kv := range strings.Split(text, "\n") {
			k, v, _ := strings.Cut(kv, "=")
			m[k] = v
		}
		return json.Marshal(m)
	default:
		return json.Marshal(text)
	}
}

// setJSON sets the field in r from the output of json.
func (f *Field) setJSON(r *Run, v json.RawMessage) error {
	if f.Kind == KindMap {
		var m map[string]string
		if err := json.Unmarshal(v, &m); err != nil {
			return fmt.Errorf("%s: %w", f.Name, err)
		}
		for _, k := range sortedKeys(m) {
			if err := f.set(r, k+"="+m[k]); err != nil {
				return err
			}
		}
		return nil
	}
	text := string(v)
	if len(v) > 0 && v[0] == '"' {
		if err := json.Unmarshal(v, &text); err != nil {
			return fmt.Errorf("%s: %w", f.Name, err)
		}
	}
	return f.set(r, text)
}
