package sqlfix

import (
	"testing"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/history"
)

func TestOnlyAnomaliesCondemnWeakerLevels(t *testing.T) {
	for verdict, want := range map[reports.Verdict]bool{
		reports.VerdictVirtualTimeBound: true, reports.VerdictCutShort: true, reports.VerdictLivelocked: true, reports.VerdictInvariant: false,
	} {
		trial := Trial{fixes: []fix{
			{result: &reports.Result{Verdict: reports.VerdictOK, Isolation: result.Isolation{Found: history.Serializable.String()}}},
			{level: txnproto.Serializable, result: &reports.Result{Verdict: verdict}},
		}}
		if rows := trial.evaluate(); rows[0].Right != want || rows[1].Right {
			t.Errorf("%s: the baseline is correct: %v, the fix: %v", verdict, rows[0].Right, rows[1].Right)
		}
	}
}
