package spec

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/internal/base/settingtable"
	"interleave/internal/base/units"
	"interleave/internal/base/zones"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/clienthook"
)

func TestEveryRowIsBound(t *testing.T) {
	var rows []string
	for _, row := range settingtable.Rows {
		rows = append(rows, row.Name)
		for _, req := range requirementsOf(row) {
			if req.met == nil || settingtable.Named(req.Setting).Name == "" {
				t.Errorf("%s: the requirement %q needs an entry in requirementTests, and a known setting", row.Name, req.Want)
			}
		}
	}
	if diff := cmp.Diff(rows, RunSettings()); diff != "" {
		t.Errorf("the settings differ (-settingtable.Rows +fieldTable):\n%s", diff)
	}
}

// A current run may omit a setting that has OmitDefault, so only StoredRun can tell what its absence means.
func TestAbsentSettingsHaveTheirFormerDefaults(t *testing.T) {
	for _, f := range fieldTable {
		want := f.baselineDefault()
		if f.row.OmitDefault {
			want = ""
		}
		if f.row.IfAbsent != want {
			t.Errorf("%s: IfAbsent is %q, want %q", f.Name, f.row.IfAbsent, want)
		}
	}
}

func TestDefaultsAreThoseOfTheEngine(t *testing.T) {
	for name, want := range map[string]string{
		"commit": commit.Default, "start-spread": units.Duration(clienthook.StartSpread),
		"leaders": zones.Any, "client-zones": zones.All, "ordering-zone": centralZone,
	} {
		if got := settingtable.Default(name); got != want {
			t.Errorf("the default of %s is %q, want %q", name, got, want)
		}
	}
}
