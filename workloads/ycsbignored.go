package workloads

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"interleave/internal/base/names"
)

// ycsbModelled are the properties that define the simulated workload.
var ycsbModelled = []string{
	"workload", "recordcount", "operationcount", "threadcount", "target", "requestdistribution",
	"readproportion", "updateproportion", "insertproportion", "scanproportion", "readmodifywriteproportion",
	"minscanlength", "maxscanlength", "scanlengthdistribution", "insertstart", "insertcount", "dotransactions",
	"hotspotdatafraction", "hotspotopnfraction", "exponential.percentile", "exponential.frac",
	"fieldcount", "fieldlength", "minfieldlength", "fieldlengthdistribution",
}

// ycsbNoEffect are properties that choose how YCSB itself runs, or what is
// inside a row; rows here are numbers with a weight.
var ycsbNoEffect = map[string]string{
	"readallfields":                          "reads return the whole row",
	"writeallfields":                         "writes replace the whole row",
	"readallfieldsbyname":                    "reads return the whole row",
	"dataintegrity":                          "values are checked by the history checker",
	"table":                                  "there is one table",
	"fieldnameprefix":                        "rows have no fields",
	"insertorder":                            "new keys follow the existing ones, and --placement spreads them over the shards",
	"zeropadding":                            "keys are numbers",
	"maxexecutiontime":                       "use --duration",
	"measurementtype":                        "the simulator collects its own metrics",
	"histogram.buckets":                      "the simulator collects its own metrics",
	"hdrhistogram.percentiles":               "the simulator collects its own metrics",
	"timeseries.granularity":                 "the simulator collects its own metrics",
	"measurement.interval":                   "the simulator collects its own metrics",
	"exporter":                               "the simulator has its own output formats (--format)",
	"exportfile":                             "the simulator has its own output formats (--format)",
	"status.interval":                        "the simulator has its own output formats (--format)",
	"maxscanrate":                            "scans are not throttled; maxscanlength sets their length",
	"fieldlengthhistogram":                   "all rows have the same size",
	"db":                                     "the database is simulated",
	"core_workload_insertion_retry_limit":    "it applies only to the load phase",
	"core_workload_insertion_retry_interval": "it applies only to the load phase",
}

var propertyName = regexp.MustCompile(`^[A-Za-z_][\w.-]*$`)

// ignore notes a property that is not modelled. Database bindings define their own properties,
// so an unknown name is an error only if it appears to describe the workload: a misspelling,
// or an operation or skew that a fork of YCSB has added. Notes omit the value, which may be a
// password.
func (r *ycsbReader) ignore(p property) error {
	if why, ok := ycsbNoEffect[p.name]; ok {
		r.note(p, p.name+" has no effect: "+why)
		return nil
	}
	if !propertyName.MatchString(p.name) {
		return fmt.Errorf("%.40q is not a property name: want NAME=VALUE, with ASCII letters, digits, '.', '_' or '-' in NAME", p.name)
	}
	unknown := func(advice string) error {
		return fmt.Errorf("unknown property %q with value %q: %s", p.name, p.value, advice)
	}
	x, err := strconv.ParseFloat(p.value, 64)
	lower := strings.ToLower(p.name)
	switch nearest := names.Nearest(p.name, ycsbModelled); {
	case p.name == "deleteproportion":
		if err != nil || x != 0 {
			return unknown("YCSB's core workload has no deletes; remove the line and use --workload-param delete=SHARE")
		}
	case nearest != "" && len(p.name) <= len(nearest)+2: // insertretrycount is no typo of insertcount
		return unknown(fmt.Sprintf("did you mean %q? If not, remove the line", nearest))
	case names.Misspells(p.name, batchSizeName) && lower != "batchsize": // the bindings have that one
		return unknown(fmt.Sprintf("did you mean %q? If not, remove the line", batchSizeName))
	case strings.HasSuffix(lower, "proportion") && (err != nil || x != 0):
		return unknown("want a proportion for read, update, insert, scan or readmodifywrite")
	case (strings.Contains(lower, "zipf") || strings.HasPrefix(lower, "skew") || lower == "theta") && x != CoreTheta:
		return unknown("YCSB's core workload has a fixed skew of 0.99; remove the line and use --theta")
	}
	r.note(p, p.name+" has no effect: it is not a property of YCSB's core workload")
	return nil
}
