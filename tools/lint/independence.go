package lint

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
)

// realCluster checks the simulator, and so must not use the code that decides the timing of a simulation.
const realCluster = "experiments/realcluster"

var (
	// basics are the packages that decide nothing about a transaction.
	basics  = zone{"internal/base", "internal/kernel/event", "internal/kernel/rng"}
	devices = zone{"internal/kernel/clock", "internal/kernel/netsim", "internal/kernel/station", "internal/kernel/vtime"}
	// loadSearches find a peak or a load limit.
	loadSearches = zone{"sim/pool/loadsearch", "sim/pool/seeds"}

	protocols = zone{builtin, "txnproto/protocols", "txnproto/broken", "txnproto/locking/locktable", "txnproto/deterministic/replica"}
	// commitProtocols and referenceProtocols are written as another module would write them.
	commitProtocols    = zone{"txnproto/commit/calvin", "txnproto/commit/coordinatorlog", "txnproto/commit/parallel", "txnproto/commit/quorum", "txnproto/commit/twophase"}
	referenceProtocols = zone{
		builtin + "/aria", builtin + "/bamboo", builtin + "/deterministic/detock", builtin + "/deterministic/slog",
		builtin + "/leaderless", builtin + "/maat", builtin + "/none", builtin + "/polaris",
	}
)

// sharedWithCluster are the packages that the real cluster may import, besides its own and the basics.
var sharedWithCluster = []string{
	"txnproto", "workloads", clients, "txnproto/policy", "txnproto/engine/policies", // what the user supplies
	"txnproto/engine/commitpath", "txnproto/engine/execmode", "txnproto/engine/clienthook", // what their declarations mean
	"nodes/storage", "nodes/storage/codec",
	isolationChecker, dataChecker, "reports/analysis/checklist",
	"reports/result", "reports/result/note", "reports/finding", "reports/analysis/collect", "reports/analysis/runset", "reports/analysis/backlog",
}

// sharedClientNames are all that it may use of the simulated clients: the records of the statistics, the retry policy,
// and the rules of which locks a program needs.
var sharedClientNames = strings.Fields("AttemptRecord RequestRecord Ending EndCommitted EndRolledBack EndGivenUp Retry Growth LockSet ShardLock")

// specPackage validates settings. Every program that only reads or writes a spec links all that it depends on.
const specPackage = "sim/spec"

// beyondSpec are the packages that specPackage must not depend on, even through others: those that execute a protocol,
// compare results or render them.
var beyondSpec = zone{
	"nodes", "!nodes/storage", "txnproto/internal/mockhost", "txnproto/conformance", "reports/render", "reports/internal",
	"reports/analysis/caveat", "reports/analysis/dimension", "reports/analysis/gate", "reports/analysis/rank", "reports/analysis/runset",
}

// faces maps a package of the kernel to the public one that exports a part of it.
var faces = map[string]string{"internal/kernel/event": "sim/event", "internal/kernel/rng": "sim/rng"}

// againstIndependence says why from must not depend on to, although the layers may allow it, or returns "".
func againstIndependence(from, to string) string {
	switch {
	case under(from, isolationChecker) && !basics.holds(to) && !under(to, isolationChecker):
		return "the isolation checker must stay independent: it may import only utilities, virtual time and randomness"
	case under(from, dataChecker) && !basics.holds(to) && to != "txnproto":
		return "the data and cost checks must stay independent: they may import only txnproto, utilities, virtual time and randomness"
	case under(from, realCluster) && !basics.holds(to) && !under(to, realCluster) && !slices.Contains(sharedWithCluster, to):
		return "the real cluster must stay independent of the engine: it may import only controllers, workloads, row storage, checkers and statistics"
	case writtenAsExtension(from) && !openToExtensions(to):
		return "this protocol may use only what one in another module can: no internal package, and not the engine"
	case protocols.holds(from) && (to == clients || to == isolationChecker || to == dataChecker):
		return "a protocol knows neither the clients nor the checkers"
	case (zone{engine, "nodes", "workloads"}).holds(from) && protocols.holds(to):
		return "the engine and the workloads name no particular protocol"
	case (zone{"nodes", "workloads"}).holds(from) && (to == clients || to == isolationChecker):
		return "nodes and workloads know neither the clients nor the isolation checker"
	case devices.holds(from) && devices.holds(to):
		return "the devices do not depend on each other"
	case (analysis.holds(from) || from == "reports/result" || from == findingTable) && (renderers.holds(to) || to == "reports"):
		return "results and their analysis do not depend on their rendering"
	case loadSearches.holds(from) && (renderers.holds(to) || to == "reports"):
		return "a search for a load returns typed values, which the command renders"
	default:
		return ""
	}
}

func writtenAsExtension(dir string) bool {
	return commitProtocols.holds(dir) || referenceProtocols.holds(dir)
}

// openToExtensions reports whether a protocol in another module would import dir, or its face.
func openToExtensions(dir string) bool {
	if faces[dir] != "" {
		return true
	}
	public := zone{
		"txnproto", "!txnproto/internal", "!" + engine, "txnproto/engine/wire",
		"!" + isolationChecker, "!" + dataChecker, "!" + fileProtocols, "!txnproto/indexop",
	}
	return public.holds(dir)
}

// checkBelowSpec reports each import through which specPackage first reaches a package of beyondSpec.
func checkBelowSpec(m *Module) []Finding {
	imported := map[string][]string{}
	checkImports(m, func(from, to string) string {
		imported[from] = append(imported[from], to)
		return ""
	})
	below := []string{specPackage}
	for i := 0; i < len(below); i++ {
		for _, dir := range imported[below[i]] {
			if !beyondSpec.holds(dir) && !slices.Contains(below, dir) {
				below = append(below, dir)
			}
		}
	}
	return checkImports(m, func(from, to string) string {
		if slices.Contains(below, from) && beyondSpec.holds(to) {
			return specPackage + " must not depend on the cluster, the mock host, the comparison of results or their rendering"
		}
		return ""
	})
}

func checkIndependence(m *Module) []Finding {
	out := append(checkImports(m, againstIndependence), checkBelowSpec(m)...)
	exported := faceNames(m)
	for _, p := range m.Packages {
		if !under(p.Dir, realCluster) && !writtenAsExtension(p.Dir) {
			continue
		}
		for _, f := range p.Files {
			for node := range ast.Preorder(f.AST) {
				id, _ := node.(*ast.Ident)
				dir := declaringDir(m, p.Info.Uses[id])
				switch face := faces[dir]; {
				case under(p.Dir, realCluster) && dir == clients && !slices.Contains(sharedClientNames, id.Name):
					out = append(out, m.at(id.Pos(), "the real cluster uses client."+id.Name, "implement it independently of the simulated clients"))
				case writtenAsExtension(p.Dir) && face != "" && !exported[face+"."+id.Name]:
					out = append(out, m.at(id.Pos(), "another module cannot use "+id.Name+" of "+dir, "export it from "+face))
				}
			}
		}
	}
	return out
}

// declaringDir returns the directory of the package that declares o at its top level, if that is in the module, or else "".
func declaringDir(m *Module, o types.Object) string {
	if o == nil || o.Pkg() == nil || o.Parent() != o.Pkg().Scope() {
		return ""
	}
	if dir, own := m.within(o.Pkg().Path()); own {
		return dir
	}
	return ""
}

// faceNames returns what the faces declare, as DIRECTORY.NAME.
func faceNames(m *Module) map[string]bool {
	names := map[string]bool{}
	for _, p := range m.Packages {
		if faces["internal/kernel/"+strings.TrimPrefix(p.Dir, "sim/")] != p.Dir {
			continue
		}
		for _, o := range p.Info.Defs { // order: into a set
			if declaringDir(m, o) != "" {
				names[p.Dir+"."+o.Name()] = true
			}
		}
	}
	return names
}
