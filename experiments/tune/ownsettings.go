package tune

import (
	"interleave/reports"
	"interleave/reports/analysis/tunereport"
	"interleave/reports/render/runtext"
)

// addOwnSettings names the settings that set each tuned protocol apart from the others.
func (p *Plan) addOwnSettings(r *tunereport.Report) {
	var results []*reports.Result
	var searches []*tunereport.Best
	for i, s := range p.searches {
		if tuned := s.results[freshKey(s.outcome.Winner.Point, 0)]; tuned != nil {
			results, searches = append(results, tuned), append(searches, &r.Best[i])
		}
	}
	for i, own := range runtext.OwnSettingsAmong(results) {
		searches[i].Qualifier, searches[i].OwnSettings = own.Qualifier, own.Others
		searches[i].Asynchronous = results[i].RegionLoss != nil
	}
}
