// Package webcluster implements the web UI's Cluster view, which shows the nodes of one run, follows one transaction
// through its commit, and lets the user add faults.
//
//	link, Edit ─► request ─► eventrun.Record ─► history ─► nodes, overview, story and answer ─► View
//
// The one method keeps no state, and repeats the run for each call. Every sentence is derived from the run's events,
// and none belongs to a scenario: a scenario only chooses settings, a transaction and the instant of a fault.
package webcluster

import (
	"context"
	"fmt"

	"interleave/cmd/internal/webapi"
	"interleave/cmd/internal/webtext"
	"interleave/reports"
	"interleave/reports/render/label"
	"interleave/txnproto"
)

// Methods returns the methods that the view calls.
func Methods() []webapi.Method {
	return []webapi.Method{webapi.NewMethod("cluster.show", func(ctx context.Context, p showParams, _ webapi.Progress) (*View, error) {
		return show(ctx, p.Link, p.Edit)
	})}
}

type showParams struct {
	Link string `json:"link"`
	Edit *Edit  `json:"edit,omitempty"`
}

// StartData is what the view shows before the simulator has loaded.
type StartData struct {
	First       View     `json:"first"`
	Scenarios   []Choice `json:"scenarios"`
	Controllers []string `json:"controllers"` // the protocols that the view can draw
	Commits     []Choice `json:"commits"`
	MaxNodes    int      `json:"maxNodes"`
}

// A Choice is an option of a menu.
type Choice struct {
	Name  string `json:"name"`
	Title string `json:"title"`
}

var commitProtocols = []Choice{{"two-phase", "Two-phase commit"}, {"parallel", "Parallel commit"}, {"coordinator-log", "Coordinator-log commit"}}

// Start computes the StartData.
func Start(ctx context.Context) (*StartData, error) {
	first, err := show(ctx, "view=cluster", nil)
	if err != nil {
		return nil, err
	}
	start := &StartData{First: *first, Commits: commitProtocols, MaxNodes: maxNodes}
	for _, s := range scenarios {
		start.Scenarios = append(start.Scenarios, Choice{s.name, s.title})
	}
	for _, p := range txnproto.AllProtocols() {
		if _, err := parseRequest("scenario=commit&protocol=" + p.Name); err == nil {
			start.Controllers = append(start.Controllers, p.Name)
		}
	}
	return start, nil
}

// show returns the view of a link, after an edit of its faults unless that is nil.
func show(ctx context.Context, address string, edit *Edit) (*View, error) {
	r, err := parseRequest(address)
	if err != nil {
		return nil, err
	}
	if r.unplanned {
		if err := r.planScenario(ctx); err != nil {
			return nil, err
		}
	}
	if edit != nil {
		if err := r.apply(ctx, *edit); err != nil {
			return nil, err
		}
	}
	h, err := r.record(ctx)
	if err != nil {
		return nil, err
	}
	followed, err := r.followed(h)
	if err != nil {
		return nil, err
	}
	return r.view(h, followed), nil
}

// view describes a run. followed is nil if no transaction has begun.
func (r *request) view(h *history, followed *transaction) *View {
	v := &View{
		Command: r.command(), Warnings: r.warnings(h), Question: r.question(), Duration: h.End,
		Setup:   Setup{Protocol: r.run.Protocol, Commit: r.run.Design().AtomicCommit().Name, Nodes: h.Nodes, Replicas: len(h.Replicas[0])},
		Commits: commitRates(h), Shards: leaders(h), Faults: describeFaults(h, r.plan), Transactions: transactions(h),
		Answer: []Phrase{{Text: "No transaction begins in this run."}},
	}
	if r.scenario != nil {
		v.Setup.Scenario = r.scenario.name
	}
	var txn txnproto.TxnID
	if followed != nil {
		txn = followed.Txn
		v.Story, v.Answer, v.WhatIf = tell(followed), answer(followed), whatIf(followed)
		v.Story.Title = storyTitle(followed, v.Setup.Commit)
	}
	v.Nodes, v.Entries = nodeHistories(h, txn)
	v.Link, v.Cursor = r.address(h.result, txn), r.cursorIn(v)
	return v
}

// storyTitle names the run's commit protocol only if the transaction uses it.
func storyTitle(t *transaction, commit string) string {
	switch {
	case t.Coordinator < 0:
		return "Messages of"
	case len(t.shards()) == 1:
		return "One-phase commit of"
	default:
		return find(commitProtocols, func(c *Choice) bool { return c.Name == commit }).Title + " of"
	}
}

func (r *request) warnings(h *history) (all []string) {
	if difference := r.link.Difference([]*reports.Result{h.result}); difference != "" {
		all = append(all, difference)
	}
	if h.result.Verdict.Failed() {
		all = append(all, "The run failed its checks: "+webtext.Browser.Render(label.Failure(h.result)))
	}
	if h.LimitReached {
		all = append(all, fmt.Sprintf("Only the first %s are drawn, because the run has more than %d events. Use fewer clients or a slower network.", lengthText(h.End), maxEvents))
	}
	return all
}
