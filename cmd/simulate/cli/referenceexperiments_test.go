package cli

import (
	"io"
	"reflect"

	"interleave/reports/analysis/calreport"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/tunereport"
	"interleave/reports/finding"
)

// experimentFieldReference writes the JSON fields of tune, sensitivity and calibrate.
func (s source) experimentFieldReference(w io.Writer) {
	// These objects have names instead of paths, because several fields share them or other objects embed them.
	shared := []reflect.Type{reflect.TypeFor[sensreport.Assumption](), reflect.TypeFor[sensreport.Change](), reflect.TypeFor[sensreport.Ratio]()}
	o := jsonObjects{s, map[reflect.Type]string{}}
	for _, typ := range shared {
		o.headings[typ] = typ.Name()
	}
	o.headings[reflect.TypeFor[stats.Interval]()] = "Confidence interval" // The page itself has this section.

	o.headings[reflect.TypeFor[finding.Caveat]()] = "Caveat"
	o.write(w, reflect.TypeFor[finding.Caveat](), "## Caveat", "caveat: ")
	o.write(w, reflect.TypeFor[tunereport.Report](), "## `tune`", "tune: ")
	o.write(w, reflect.TypeFor[sensreport.Report](), "## `sensitivity`", "sensitivity: ")
	for _, typ := range shared {
		o.write(w, typ, "### "+typ.Name(), "")
	}
	o.write(w, reflect.TypeFor[calreport.Report](), "## `calibrate`", "calibrate: ")
	o.write(w, reflect.TypeFor[calreport.Accuracy](), "### `calibrate: accuracy`", "") // write does not descend into maps.
}
