//go:build slow

package sim_test

import (
	"strings"
	"testing"
)

// One client must take the jobs in key order. That includes a job that the client has reinserted in a range whose
// deleted rows have been purged.
func TestJobsAreTakenInOrder(t *testing.T) {
	for order, holds := range map[string]string{"id": "min(id) = 121", "id desc": "max(id) = 880"} {
		script := "begin;\nselect id as last from jobs order by " + order + " limit 1 \\gset\n" +
			"\\if :last in_range\ninsert into jobs values (:old, 'pending', 0);\n" +
			"delete from jobs where id = (select id from jobs order by " + order + " limit 1);\n\\endif\n" +
			"delete from jobs where id = (select id from jobs order by " + order + " limit 1 for update skip locked);\ncommit;"
		old := map[string]string{"id": ":last - 80", "id desc": ":last + 80"}[order]
		script = strings.NewReplacer("in_range", "> 110 and :last < 890", ":old", old).Replace(script)
		results := jobQueue(t, "", script, holds+" and count(*) = 880 from jobs",
			"protocol=2pl,si,occ,postgres,calvin", "shards=1,3", "clients=1", "requests=120")
		if i := results[0].Isolation; i.Exact || !strings.Contains(i.Note, "phantom") {
			t.Errorf("order by %s: the check claims to be exact (%t), with the note %q", order, i.Exact, i.Note)
		}
	}
}

// Timestamp ordering checks deleted rows, and Calvin reads deleted rows, but only until the rows are purged. The
// cost of a job must therefore not grow with the number of finished jobs.
func TestFinishedJobsAreForgotten(t *testing.T) {
	for _, protocol := range []string{"protocol=to", "protocol=calvin"} {
		r := jobQueue(t, "", claimJob("true", "id", "delete from jobs"), "true", protocol, "clients=1", "requests=300,900")
		if short, long := r[0].Throughput, r[1].Throughput; long < 0.95*short {
			t.Errorf("%s: %.0f commits a second over 300 jobs, and %.0f over 900", protocol, short, long)
		}
		if short, long := r[0].Resources.MessageBytes, r[1].Resources.MessageBytes; long > 4*short {
			t.Errorf("%s: %d bytes for 300 jobs, and %d for 900", protocol, short, long)
		}
	}
}
