package rank

import "slices"

// Contrast compares the best of some variants that are weaker than serializable with the best serializable one. No table
// marks the outcome. Each standing of its leads has just these two variants, with the winner as the leader.
type Contrast struct {
	Better Lead // the configurations in which the weaker variant beats the serializable one
	Worse  Lead // those in which it is beaten
	Tested bool // in every configuration, both are ranked and have enough data
}

// Weaker returns the variants that guarantee some isolation, but do not compete because another is serializable.
func (c *Conclusion) Weaker() (all []Variant) {
	for _, s := range c.Standings {
		for _, v := range s.Variants {
			if !v.Serializable() && !v.UpperBound() && s.Contenders()[0].Serializable() && !v.among(all) {
				all = append(all, v)
			}
		}
	}
	return all
}

// Contrast tests the best of the weaker variants against the best serializable one, wherever both are ranked.
func (c *Conclusion) Contrast(weaker []Variant) Contrast {
	out := Contrast{Tested: true}
	for _, s := range c.Standings {
		strong := s.ByRank(true)
		weak := slices.DeleteFunc(s.ByRank(false), func(v Variant) bool { return !v.among(weaker) })
		if len(strong) == 0 || len(weak) == 0 || !strong[0].Ranked() || !weak[0].Ranked() {
			out.Tested = false
			continue
		}
		out.Tested = out.Tested && strong[0].Value.Known() && weak[0].Value.Known()
		ahead, behind := &strong[0], &weak[0]
		if behind.Value.Mean > ahead.Value.Mean {
			ahead, behind = behind, ahead
		}
		out.Tested = out.Tested && !behind.MayCatchUp(ahead) && ahead.Supported(*behind)
		out.Better.addIfBeats(s.Configuration, weak[0], strong[0])
		out.Worse.addIfBeats(s.Configuration, strong[0], weak[0])
	}
	return out
}

func (l *Lead) addIfBeats(conf *Configuration, v, o Variant) {
	if conf.beats(&v, &o) && v.Supported(o) {
		l.Standings = append(l.Standings, Standing{Configuration: conf, Outcome: Decided, Leaders: []Variant{v}, Others: []Variant{o}})
		l.Leaders = l.Standings[0].Leaders
	}
}
