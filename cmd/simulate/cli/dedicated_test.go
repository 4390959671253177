package cli

import (
	"testing"
)

func TestOneReaderAndEightWriters(t *testing.T) {
	const settings = " --protocol 2pl,2pl-waitdie --distribution uniform --keys 8 --classes scan:1:ops=8,read=1;put:8:ops=1,update=1"
	const once = "run --replication none --clients 9 --per-client 1 --seed 1..6"
	for _, c := range []struct {
		line, want string
		code       int
	}{
		{once, "no request of class scan on 50% of its seeds; use --dedicated-clients.", 0},
		{once + " --dedicated-clients --metric makespan --require scan.committed>=1 --require put.committed>=8", "makespan", 0},
		{once + " --metric makespan --format csv", ",mean,all,makespan_ns,", 0},
		{"run --metric makespan", "needs a finite workload", exitBadInput},
		{"sensitivity --metric makespan", "needs a finite workload", exitBadInput},
		{"run --dedicated-clients --clients 1", "want at least 2", exitBadInput},
		{"run --dedicated-clients --classes only:1:ops=1", "no mix of classes", exitBadInput},
		{"run --dedicated-clients --rate 5", "closed loop", exitBadInput},
		{"run --dedicated-clients --clients peak", "changes with the load", exitBadInput},
		{"run --dedicated-clients --until p99>1s", "changes with the load", exitBadInput},
		{"measure --dedicated-clients", "one request at a time", exitBadInput},
	} {
		wantOutput(t, c.line+settings, c.code, c.want)
	}
}
