package history

import "fmt"

// explainer converts a classified cycle to an Anomaly, with a sentence for each edge.
type explainer struct {
	graph    *dsg
	timeline *timeline // needed only for cycles with real-time edges
}

// anomaly returns the Anomaly of a cycle. edges[i] has the versions that explain cy[i].
func (x explainer) anomaly(kind Kind, cy cycle, edges []edge) Anomaly {
	ids := x.graph.txns.ids
	a := Anomaly{Kind: kind, Txns: make([]TxnID, len(cy)), Cycle: make([]Edge, len(cy))}
	for i, l := range cy {
		e := Edge{From: ids[l.from], To: ids[l.to], Kind: l.kind}
		if l.kind == RealTime {
			e.Because = x.explainRealTime(l)
		} else {
			e.Key = x.graph.versions.keyOf(edges[i].seen &^ outside)
			e.Because = x.explainDependency(edges[i], e.Key)
		}
		a.Txns[i], a.Cycle[i] = e.From, e
	}
	return a
}

func (x explainer) txnName(node uint32) string { return x.graph.opt.txnName(x.graph.txns.ids[node]) }

func (x explainer) explainRealTime(l link) string {
	return fmt.Sprintf("%s ended at %d ns; %s began at %d ns",
		x.txnName(l.from), x.timeline.end[l.from], x.txnName(l.to), x.timeline.begin[l.to])
}

func (x explainer) explainDependency(e edge, k Key) string {
	versions := &x.graph.versions
	from, to, key := x.txnName(e.from), x.txnName(e.to), x.graph.opt.keyName(k)
	switch e.kind {
	case WW:
		return fmt.Sprintf("%s wrote version %d of %s; %s overwrote it with version %d",
			from, versions.version(e.seen), key, to, versions.version(e.next))
	case WR:
		return fmt.Sprintf("%s read %s at version %d, written by %s", to, key, versions.version(e.seen), from)
	case RW:
		return fmt.Sprintf("%s read %s at %s; %s overwrote it with version %d",
			from, key, x.describeSlot(e.seen), to, versions.version(e.next))
	case PredicateRW:
		change := "inserted"
		if versions.isTombstone(e.next) {
			change = "deleted"
		}
		return fmt.Sprintf("%s scanned a range covering %s at %s; %s %s it in version %d",
			from, key, x.describeSlot(e.seen), to, change, versions.version(e.next))
	default:
		panic(fmt.Sprintf("history: no versions explain an edge of kind %v", e.kind))
	}
}

// describeSlot describes the version that a read saw. The argument is that version's index in the versionOrder,
// possibly with the flag constant named outside.
func (x explainer) describeSlot(slot uint32) string {
	if slot&outside != 0 {
		return "a version from outside the window"
	}
	text := fmt.Sprintf("version %d", x.graph.versions.version(slot))
	if w := x.graph.versions.writer[slot]; w != baseWriter {
		text += fmt.Sprintf(" (written by %s)", x.txnName(w))
	}
	return text
}
