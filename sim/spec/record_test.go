package spec

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/internal/base/settingtable"
	"interleave/reports/analysis/settings"
	"interleave/reports/result"
)

// recordedSweeps have runs on both sides of the requirements of settings. Each is expanded for all protocols.
var recordedSweeps = []string{
	"",
	"rate=100 retry=fixed loss=0.01 replication=quorum",
	"network=five-regions clients=100 seed=1..3 fresh-keys=true",
	"network=three-zones leaders=by-node full-replication=sync replicas=1",
	"logic=node cpus=0 retry=immediate replication=none",
	"logic=node mpl=4 mpl-keep=true requests=100 page-io=1ms bandwidth=125MB",
	"timestamps=clock clock-skew=1ms fault=crash:leader0@1s+1s workload-param=value-bytes=10",
	"failure-detection=true retry=adaptive read-path=follower",
}

// eachRecordedRun calls check with each run of recordedSweeps, and with what its result stores.
func eachRecordedRun(t *testing.T, check func(*Run, *result.Result)) {
	for _, sweep := range recordedSweeps {
		s := New()
		for assignment := range strings.FieldsSeq("protocol=all distribution=zipfian " + sweep) {
			name, value, _ := strings.Cut(assignment, "=")
			if err := s.Set(name, value); err != nil {
				t.Fatal(err)
			}
		}
		runs, err := s.Expand()
		if err != nil {
			t.Fatalf("%s: %v", sweep, err)
		}
		for i := range runs {
			r := &runs[i]
			text, err := r.MarshalJSON()
			if err != nil {
				t.Fatal(err)
			}
			check(r, &result.Result{Spec: text, Record: new(RecordOf(r)), Command: r.Command(), FixedSettings: r.Design().FixedSettings()})
		}
	}
}

func TestResultHasTheSettingsOfItsRun(t *testing.T) {
	eachRecordedRun(t, func(r *Run, stored *result.Result) {
		read := Run{Settings: stored.Settings().Settings}
		for _, name := range RunSettings() {
			hasField := name != "extend" && name != "phases"
			if hasField && stored.Setting(name) != "" && read.Get(name) != r.Get(name) {
				t.Errorf("%s: %s is %q", r.Command(), name, read.Get(name))
			}
			if !r.Uses(name) && stored.Setting(name) != "" {
				t.Errorf("%s: the unused %s is %q", r.Command(), name, stored.Setting(name))
			}
		}
	})
}

func TestTagsNameSettings(t *testing.T) {
	for _, field := range reflect.VisibleFields(reflect.TypeFor[settings.Settings]()) {
		isUntagged := slices.Contains([]string{"Param", "WorkloadParam", "Peak", "RetryName"}, field.Name)
		if name := field.Tag.Get("setting"); !isUntagged && !slices.Contains(RunSettings(), name) {
			t.Errorf("%s has the tag %q: want the name of its setting", field.Name, name)
		}
	}
}

// The reader derives the record of a result from release 0.12. If a later change to a protocol or a requirement makes this
// test fail, exclude that case here, and leave the reader as it is.
func TestDerivedRecordEqualsTheWrittenOne(t *testing.T) {
	eachRecordedRun(t, func(r *Run, stored *result.Result) {
		written, former := stored.Settings().Record, *stored
		former.Record = nil
		former.Execution = &result.Execution{Defaults: protocolDefaults(written), Unlogged: r.Protocol == "tapir" || r.Protocol == "janus"}
		for _, name := range []string{"leader-sync", "service-failover", "batch-checks"} {
			if !r.Uses(name) {
				former.Execution.Unused = append(former.Execution.Unused, name)
			}
		}
		derived := former.Settings().Record
		derived.Unused = slices.DeleteFunc(derived.Unused, settingtable.IsRetired)
		derived.Given = written.Given // The command cannot tell.
		if diff := cmp.Diff(written, derived); diff != "" {
			t.Errorf("%s (-written +derived):\n%s", r.Command(), diff)
		}
	})
}

// protocolDefaults returns the choices that release 0.12 stored, which lack clock-skew.
func protocolDefaults(record settings.Record) (defaults map[string]string) {
	for name, value := range record.Chosen {
		if name == "clock-skew" {
			continue
		}
		if defaults == nil {
			defaults = map[string]string{}
		}
		defaults[name] = value
	}
	return defaults
}
