package main

import (
	"regexp"
	"strings"
	"testing"
)

func TestPruneKeepsWhatImportablePackagesReach(t *testing.T) {
	// The lines that begin with ~ are unreachable.
	const snapshot = `-- m/empty --
package empty
-- m/internal/fault --
package fault
import moved_log "m/internal/log"
~import "m/internal/other"
~func New() other.Plan {}
type Plan[T any] struct{step}
func (*Plan[T]) Last() moved_log.Entry {}
~type Unused struct{}
~func (Unused) Plan() Plan[int] {}
type step struct{}
-- m/internal/log --
package log
import "time"
type Entry struct{At time.Time}
~-- m/internal/other --
~package other
~type Plan int
-- m/sim --
package sim
import "m/internal/fault"
func Use(fault.Plan[int]) {}
`
	want := regexp.MustCompile(`~.*\n`).ReplaceAllString(snapshot, "")
	if got, err := prune([]byte(strings.ReplaceAll(snapshot, "~", ""))); err != nil || string(got) != want {
		t.Errorf("error %v, got:\n%swant:\n%s", err, got, want)
	}
}
