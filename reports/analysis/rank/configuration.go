package rank

import (
	"cmp"
	"slices"

	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/runset"
)

// Configuration is one combination of the values of the swept settings, with the variants that ran under it.
type Configuration struct {
	Values   dimension.Point // one for each of Comparison.Swept
	Stored   dimension.Point // one for each of Comparison.Heads
	Variants []Variant
	family   *family // nil unless its tests share their error rate with those of others
	// missesPeak is set in a Choice if the sweep has not bracketed a contender's optimal load. Throughput rises and falls
	// steeply with load, so a lead among the swept values would say nothing about the peaks.
	missesPeak bool
}

// Texts returns the values of the swept settings as text.
func (conf *Configuration) Texts() (texts []string) {
	for _, v := range conf.Values {
		texts = append(texts, v.Text)
	}
	return texts
}

// Variant returns the variant with this name, or nil.
func (conf *Configuration) Variant(name string) *Variant {
	for i := range conf.Variants {
		if conf.Variants[i].Name == name {
			return &conf.Variants[i]
		}
	}
	return nil
}

// WithID returns the variant with this ID, or nil.
func (conf *Configuration) WithID(id string) *Variant {
	if at := slices.IndexFunc(conf.Variants, func(v Variant) bool { return v.ID == id }); at >= 0 {
		return &conf.Variants[at]
	}
	return nil
}

// Unsteady reports whether any variant is not in steady state.
func (conf Configuration) Unsteady() bool {
	return slices.ContainsFunc(conf.Variants, func(v Variant) bool { return v.Unsteady() })
}

func (conf Configuration) unlimitedValues() (n int) {
	for _, v := range conf.Values {
		if v.Unlimited() {
			n++
		}
	}
	return n
}

func (conf Configuration) faulted() bool {
	return slices.ContainsFunc(conf.Variants, func(v Variant) bool { return v.faulted() })
}

// ByRank returns either the serializable variants or the weaker ones, with the best first and the
// unranked ones last.
func (conf *Configuration) ByRank(serializable bool) []Variant {
	var out []Variant
	for _, v := range conf.Variants {
		if v.Serializable() == serializable {
			out = append(out, v)
		}
	}
	slices.SortStableFunc(out, betterFirst)
	return out
}

func betterFirst(x, y Variant) int {
	switch {
	case x.Ranked() == y.Ranked():
		return cmp.Compare(x.By.Sign()*y.Value.Mean, x.By.Sign()*x.Value.Mean)
	case x.Ranked():
		return -1
	default:
		return 1
	}
}

// InRankOrder returns the serializable variants and then the weaker ones, each with the best first.
func (conf *Configuration) InRankOrder() []Variant {
	return append(conf.ByRank(true), conf.ByRank(false)...)
}

// InRowOrder sorts the variants of named rows by their positions, and returns all. The others follow, in their order.
func InRowOrder(all []Variant) []Variant {
	slices.SortStableFunc(all, func(a, b Variant) int {
		return cmp.Compare(runset.RowPosition(a.Runs[0]), runset.RowPosition(b.Runs[0]))
	})
	return all
}

// Contenders returns the variants that compete for the lead, best first. These are the serializable variants or, if
// there are none, the weaker ones. Variants without isolation or with staler reads are returned only if there are no
// others.
func (conf *Configuration) Contenders() []Variant {
	if strong := conf.ByRank(true); len(strong) > 0 {
		return strong
	}
	weak := conf.ByRank(false)
	if others := slices.DeleteFunc(slices.Clone(weak), func(v Variant) bool { return v.UpperBound() || v.staler }); len(others) > 0 {
		return others
	}
	return weak
}

// LeadingPair returns the contender with the best value, and the best one that it is ahead of, even if a finding withholds that
// lead. If the contenders have no such pair, it looks among all variants. It returns nil if those have none either.
func (conf *Configuration) LeadingPair() (leader, rival *Variant) {
	for _, all := range [][]Variant{conf.Contenders(), slices.SortedStableFunc(slices.Values(conf.Variants), betterFirst)} {
		for i := 1; i < len(all); i++ {
			// A variant that has collapsed is behind whatever its value, but only a worse value gives a lead a size.
			isWorse := !all[i].Undefined && all[0].By.Sign()*all[0].Value.Mean > all[0].By.Sign()*all[i].Value.Mean
			if isWorse && all[0].IsAheadOf(&all[i]) {
				return &all[0], &all[i]
			}
		}
	}
	return nil, nil
}

// markStaler marks the variants that rank as weaker because of their stale reads.
func (conf *Configuration) markStaler() {
	for i := range conf.Variants {
		v := &conf.Variants[i]
		v.staler = slices.ContainsFunc(conf.Variants, func(o Variant) bool { return v.side().StalerThan(o.side()) })
	}
}
