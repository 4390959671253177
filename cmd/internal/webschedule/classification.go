package webschedule

import (
	"cmp"
	"slices"
	"strings"

	"interleave/reports/render/prose"
	"interleave/txnproto/schedule"
)

func serializabilityVerdict(caption string, c *schedule.Classification) Verdict {
	cycle := "Its conflicts form the cycle " + schedule.JoinTxns(c.Graph.Cycle, "→") + "."
	var v Verdict
	switch view := c.Finding(schedule.ViewSerializable).Holds; {
	case len(c.Graph.Txns) == 0:
		v = newVerdict(caption, "Serializable", Good, "All its transactions abort.")
	case c.Finding(schedule.ConflictSerializable).Holds == schedule.Yes:
		v = newVerdict(caption, "Serializable", Good, "It is conflict equivalent to "+serialOrder(c))
	case view == schedule.Yes:
		v = newVerdict(caption, "Only view serializable", Neutral, cycle)
	case view == schedule.Unknown:
		v = newVerdict(caption, "Not conflict serializable", Bad, cycle)
	default:
		v = newVerdict(caption, "Not serializable", Bad, cycle)
	}
	if c.Finding(schedule.Recoverable).Holds == schedule.No {
		if v.Headline.Tone == Good {
			v.Headline = Phrase{"Serializable, not recoverable", Bad}
		} else {
			v.Detail = append(v.Detail, Phrase{Text: " It is not recoverable."})
		}
	}
	return v
}

// serialOrder ends a sentence with the first equivalent serial order.
func serialOrder(c *schedule.Classification) string {
	order := schedule.JoinTxns(c.ConflictOrders.List[0], ", ")
	if len(c.Graph.Txns) < len(c.Transactions) {
		return order + ", without the aborted transactions."
	}
	return "the serial order " + order + "."
}

// anomalyVerdict lists the anomalies that have a usual name, or else Adya's phenomena.
func anomalyVerdict(c *schedule.Classification) Verdict {
	const caption = "Its anomalies"
	for _, group := range []schedule.Group{schedule.Named, schedule.Adya} {
		found := slices.DeleteFunc(slices.Clone(c.Anomalies), func(a schedule.Anomaly) bool { return a.Group != group })
		if len(found) == 0 {
			continue
		}
		// The later codes are the more specific ones: a lost update often includes a dirty write.
		slices.SortStableFunc(found, func(a, b schedule.Anomaly) int { return int(b.Code) - int(a.Code) })
		var names []string
		for _, a := range found {
			names = appendNew(names, a.Name)
		}
		return newVerdict(caption, prose.Capitalized(strings.Join(names, ", ")), Neutral, sentence(found[0].Because))
	}
	return newVerdict(caption, "None", Neutral, "No named anomaly occurs.")
}

var truthTones = map[schedule.Truth]Tone{schedule.Yes: Good, schedule.No: Bad}

func classTables(c *schedule.Classification) []Table {
	classes := Table{Title: "Classes of the schedule as written", Heads: []string{"Class", "Holds", "Reason"}, Note: strings.Join(c.Notes, " ")}
	for _, f := range c.Findings {
		cells := row(prose.Capitalized(f.Class.Title()), f.Holds.String(), sentence(f.Because))
		cells[1].Tone = truthTones[f.Holds]
		classes.Rows = append(classes.Rows, cells)
	}
	anomalies := Table{Title: "Anomalies and phenomena", Heads: []string{"Name", "Code", "Reason"}, Empty: "None."}
	for _, a := range c.Anomalies {
		anomalies.Rows = append(anomalies.Rows, row(prose.Capitalized(a.Name), a.Code.String(), sentence(a.Because)))
	}
	orders := Table{Title: "Equivalent serial orders", Rows: [][]Cell{row("Conflict equivalent", orderList(c.ConflictOrders))}}
	if len(c.Graph.Txns) <= schedule.MaxViewTxns {
		orders.Rows = append(orders.Rows, row("View equivalent", orderList(c.ViewOrders)))
	}
	return []Table{classes, orders, anomalies}
}

func orderList(orders schedule.Orders) string {
	var list []string
	for _, order := range orders.List {
		list = append(list, schedule.JoinTxns(order, " "))
	}
	if orders.More || orders.Count > len(list) {
		list = append(list, "and more")
	}
	return cmp.Or(strings.Join(list, "; "), "none")
}
