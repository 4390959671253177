package calreport

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/names"
	"interleave/internal/base/reportjson"
)

// Read reads what Report.WriteJSON wrote, in this release or an earlier one.
func Read(text []byte) (*Report, error) {
	r := &Report{}
	if err := reportjson.Read(text, r, 0, FormatVersion); err != nil {
		return nil, err
	}
	if err := reportjson.CheckMagnitudes(text); err != nil {
		return nil, err
	}
	for i := range r.Rows {
		r.Rows[i].Protocol, _ = r.Rows[i].Settings["protocol"].(string)
	}
	var err error
	if r.MetricKeys == nil {
		err = r.upgrade()
	} else {
		r.Metrics, err = metricsOf(r.MetricKeys)
	}
	if err != nil {
		return nil, fmt.Errorf("metrics: %w", err)
	}
	if r.Unused, err = metricsOf(r.UnusedKeys); err != nil {
		return nil, fmt.Errorf("unused_metrics: %w", err)
	}
	return r, cmp.Or(r.validate(), reportjson.CheckComplete(text, r))
}

func (r *Report) validate() error {
	if len(r.Rows) == 0 {
		return errors.New("rows is empty: want at least one")
	}
	for i, row := range r.Rows {
		if len(row.FileRows) == 0 {
			return fmt.Errorf("row %d: file_rows is empty: want at least one", i+1)
		}
	}
	if compared := len(r.Compared()); compared != len(r.Accuracy) {
		return fmt.Errorf("accuracy has %d entries, of which %d are of a measured metric and have rows: want all", len(r.Accuracy), compared)
	}
	for _, c := range r.Costs {
		if c.Factor <= 0 || c.High > 0 && c.Low <= 0 {
			return fmt.Errorf("cost %q has the factor %g, from %g: want positive numbers", c.Name, c.Factor, c.Low)
		}
	}
	return nil
}

// upgrade derives the metrics, the labels and the facts, which a report from before release 0.12 lacks. The order of the
// table's columns is not known, so the metrics and the settings of a label are sorted by name.
func (r *Report) upgrade() (err error) {
	measured := Values{}
	for i := range r.Rows {
		maps.Copy(measured, r.Rows[i].Measured)
	}
	if r.Metrics, err = metricsOf(slices.Sorted(maps.Keys(measured))); err != nil {
		return err
	}
	SortMetrics(r.Metrics)
	r.MetricKeys = keysOf(r.Metrics)
	r.Facts = reportjson.FactsOr(r.Facts, r.Version)

	shared := map[string]string{} // the settings that are the same in all rows
	for i := range r.Rows {
		texts := r.Rows[i].settingTexts()
		if i == 0 {
			shared = texts
		}
		maps.DeleteFunc(shared, func(name, value string) bool { return texts[name] != value }) // order: each entry is tested alone
	}
	for i := range r.Rows {
		r.Rows[i].deriveLabel(shared)
	}
	return nil
}

// deriveLabel sets Label to the row's name, if it has one, and its settings other than the shared ones.
func (r *Row) deriveLabel(shared map[string]string) {
	texts := r.settingTexts()
	rowName, _, _ := strings.Cut(texts["rows"], " = ")
	words := []string{rowName}
	for _, name := range slices.Sorted(maps.Keys(texts)) {
		if _, isShared := shared[name]; !isShared && name != "protocol" && name != "rows" {
			words = append(words, strings.TrimPrefix(names.Shown(name), r.Protocol+".")+"="+texts[name])
		}
	}
	r.Label = strings.TrimSpace(strings.Join(words, " "))
}

// settingTexts returns Settings with the values as a flag takes them.
func (r *Row) settingTexts() map[string]string {
	texts := map[string]string{}
	for name, value := range r.Settings { // order: into a map
		text, isString := value.(string)
		if !isString {
			literal, _ := json.Marshal(value) // It was decoded from JSON.
			text = string(literal)
		}
		texts[name] = text
	}
	return texts
}
