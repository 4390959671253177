package measure

import (
	"testing"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto"
)

func TestInterference(t *testing.T) {
	probed := conditions{network: delayed{rng.Constant(2 * time.Millisecond), 50e3, 0}, fsync: delayed{rng.Constant(8 * time.Millisecond), 50e3, 1e6}}
	// The notes if the prediction is too low, right and too high.
	for m, want := range map[result.Measurement][3]note.Kind{
		{DelayNS: 1, FsyncDelayNS: 1, CPUUtilization: 0.69, TimerLatenessNS: 149e3, LogWriteNS: 1.49e6}: {},

		{ArrivalLatenessNS: 49e3}: {},
		{ArrivalLatenessNS: 51e3}: {finding.ArrivalsLate, finding.ArrivalsLate, finding.ArrivalsLate},

		{DelayNS: 1, CPUUtilization: 0.71}:                   {finding.MachineBusy, finding.MachineBusy, finding.MachineBusy},
		{CPUUtilization: 1, OtherCPU: 0.29, LogWriteNS: 5e6}: {},
		{OtherCPU: 0.31}:                                           {finding.OtherPrograms, finding.OtherPrograms, finding.OtherPrograms},
		{DelayNS: 1, TimerLatenessNS: 151e3}:                       {2: finding.TimersLate},
		{FsyncDelayNS: 1, LogWriteNS: 1e6, TimerLatenessNS: 549e3}: {},
		{FsyncDelayNS: 1, LogWriteNS: 1e6, TimerLatenessNS: 551e3}: {2: finding.TimersLate},
		{FsyncDelayNS: 1, LogWriteNS: 0.51e6}:                      {},
		{FsyncDelayNS: 1, LogWriteNS: 0.49e6}:                      {0: finding.ProbeSlowed},
		{FsyncDelayNS: 1, LogWriteNS: 1.51e6}:                      {2: finding.DiskSlowed},
	} {
		var got [3]note.Kind
		r := &result.Result{Throughput: 100, Committed: 1, Measured: &m}
		r.Latency.MeanNS = 1e6
		for i, predicted := range []float64{70, 101, 170} {
			for _, n := range interference(r, predicted, probed) {
				got[i] += n.Kind
			}
		}
		if got != want {
			t.Errorf("%+v: got %q, want %q", m, got, want)
		}
	}
}

func TestDisturbedSliceIsNamed(t *testing.T) {
	s, _ := studyOf(t, "protocol: to, clients: [1, 2]")
	must(0, s.Predict(slowFit))
	for rates, want := range map[[4]float64]string{
		{210, 190, 70, 200}:  "warning: slice 3 of 4 of to (clients 2) had only 35% of the others' throughput",
		{200, 200, 160, 200}: "", // ordinary drift
		{300, 200, 70, 100}:  "", // all differ
		{4, 4, 1, 4}:         "", // too few commits
		{0, 0, 0, 0}:         "",
	} {
		procedure := &result.Procedure{}
		for _, rate := range rates {
			procedure.Slices = append(procedure.Slices, result.Slice{WindowNS: 2e9, Throughput: rate})
		}
		r := &result.Result{Measured: &result.Measurement{Procedure: procedure}}
		s.describe(r, 1)
		if n, _ := note.Find(r.NoteDetails, finding.SliceDisturbed); n.Text != want {
			t.Errorf("%v: got %q, want %q", rates, n.Text, want)
		}
	}
}

func TestMeasurementStoresWhichLimitsAreMet(t *testing.T) {
	s, _ := studyOf(t, "protocol: to, clients: 1")
	must(0, s.Predict(slowFit))
	for limit, want := range map[time.Duration]bool{time.Second: true, time.Millisecond: false} {
		r := *s.Predictions[0]
		r.Measured = &result.Measurement{Procedure: &result.Procedure{}}
		r.SetStandard(txnproto.Standard{Limits: []time.Duration{limit}})
		if s.describe(&r, 0); r.Standard.Responses[0].OK != want {
			t.Errorf("got %+v, want ok to be %t", r.Standard.Responses[0], want)
		}
	}
}
