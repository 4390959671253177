package spec

import (
	"strings"
	"testing"
)

// The identity names a stored run, so it must be the one that the run had in its release.
func TestChangedParameterKeepsStoredIdentities(t *testing.T) {
	current := firstRun(t, New(), "protocol=postgres")
	text, _ := current.MarshalJSON()
	stored, err := StoredRun(text, "0.9.0")
	if err != nil {
		t.Fatal(err)
	}
	given := firstRun(t, New(), "protocol=postgres param=wakeup-time=0s")
	for name, r := range map[string]Run{"stored": stored, "given": given} {
		if !strings.Contains(r.Command(), "postgres.wakeup-time=0s") || strings.Contains(r.Identity(), "wakeup-time") {
			t.Errorf("%s: command %s, identity %s: want the former default only in the command", name, r.Command(), r.Identity())
		}
	}
	if strings.Contains(current.Command(), "wakeup-time") || current.Identity() == given.Identity() {
		t.Errorf("command %s, identity %s: want the current default only in the identity", current.Command(), current.Identity())
	}
}
