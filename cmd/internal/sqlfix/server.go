package sqlfix

import (
	"interleave/internal/base/registry"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/workloads/pgbench"
	"interleave/workloads/sql"
)

// withSelectedServer sets the parameter "server" of an InnoDB run to the database server (MySQL or MariaDB) that
// the syntax of its SQL implies. Rewritten scripts then run on the same server, even if they lack that syntax.
func withSelectedServer(r spec.Run) spec.Run {
	const param = "server"
	if !registry.Is(registry.Protocol, r.Protocol, sql.InnoDB.Name) {
		return r
	}
	params, err := r.Design().Params()
	w, _ := r.Traffic().NewWorkload()
	scripts, ok := w.(*pgbench.Workload)
	if err != nil || !ok { // The run itself will report the error.
		return r
	}
	scripts.RunOn(r.Protocol)
	if server := scripts.Params(txnproto.MustProtocol(r.Protocol), params).Choice(param); server != params.Choice(param) {
		if r = r.Clone(); r.Param == nil {
			r.Param = map[string]string{}
		}
		r.Param[r.Protocol+"."+param] = server
	}
	return r
}
