package cli

import (
	"interleave/internal/base/registry"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/workloads/pgbench"
	"interleave/workloads/sql"
)

// withSelectedServer returns r with the server that its SQL selects as a parameter, so that it also
// applies to rewritten scripts, which may have lost the syntax that selected it.
func withSelectedServer(r spec.Run) spec.Run {
	const param = "server"
	if !registry.Is(registry.Protocol, r.Protocol, sql.InnoDB.Name) {
		return r
	}
	params, err := r.ProtocolParams()
	w, _ := r.NewWorkload()
	scripts, ok := w.(*pgbench.Workload)
	if err != nil || !ok { // the run reports it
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
