package assignment

import (
	"fmt"
	"slices"

	"interleave/internal/base/protofile"
	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
)

// The values of the key credit.
const (
	creditAdded = "added" // points measure what a submission adds to the baselines
	creditAll   = "all"
)

// The built-in protocols that behave like the submissions without work: the starter, and one that checks nothing.
const starterProtocol, uncheckedProtocol = "2pl-waitdie", "none"

// baseline says which items a submission without work passes: the properties, and then each schedule.
type baseline []bool

// findBaselines returns that of the starter first. Without a file there is no task to add anything for.
func (a *Assignment) findBaselines() (all []baseline) {
	if a.creditsAll || a.Source.Name == "" {
		return nil
	}
	needsMethod := slices.Contains(a.Required, property.Recovery) || slices.Contains(a.Required, "phantom")
	for _, name := range []string{starterProtocol, uncheckedProtocol} {
		b := baseline{!needsMethod && a.checkIsolation(txnproto.MustProtocol(name).Promise) == nil}
		for _, c := range a.Cases {
			b = append(b, c.check(name) == nil)
		}
		all = append(all, b)
	}
	return all
}

// progress returns the share of the items that the baseline fails which a submission passes. Where it fails none, only a whole
// pass is progress.
func (b baseline) progress(items []Item) float64 {
	var added, open float64
	for i, passes := range b {
		if !passes {
			if open++; items[i].Passed {
				added++
			}
		}
	}
	if open == 0 && !slices.ContainsFunc(items, func(i Item) bool { return !i.Passed }) {
		return 1
	}
	return added / max(open, 1)
}

// credit sets the points of the items. One that a baseline passes too is no evidence of work, but must still cost points if it
// is broken. It therefore earns in proportion to the progress, which keeps the weights and the total of a full solution.
func (a *Assignment) credit(items []Item) {
	baselines, progress := a.baselines(), 1.0
	for _, b := range baselines {
		progress = min(progress, b.progress(items))
	}
	for i := range items {
		if item := &items[i]; item.Passed {
			item.earned = item.Worth
			if slices.ContainsFunc(baselines, func(b baseline) bool { return i < len(b) && b[i] }) {
				item.earned = float64(item.Worth * progress)
			}
		}
	}
}

// ownWork returns a property that fails the unchanged starter, if nothing but the goal could. Otherwise it returns none.
func (a *Assignment) ownWork(protocol string) []property.Property {
	file := protofile.Named(protocol)
	if file == nil || !file.IsStarter || a.baselines() == nil || slices.Contains(a.baselines()[0], false) {
		return nil
	}
	check := func() *property.Failure { return &property.Failure{Text: "it is the unchanged starter"} }
	return []property.Property{{Name: propertyOwnWork, IsQuick: true, Check: check}}
}

// CreditNote explains why items that have passed earn less than they are worth, or is "".
func CreditNote(items []Item) string {
	var withheld float64
	for _, i := range items {
		if i.Passed {
			withheld += i.Worth - i.earned
		}
	}
	if Rounded(withheld) == 0 {
		return ""
	}
	return fmt.Sprintf("The starter, or a protocol without any check, also passes checks worth another %v points. "+
		"You earn those in proportion as you pass the checks that it fails.", Rounded(withheld))
}
