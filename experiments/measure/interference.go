package measure

import (
	"math"
	"slices"
	"time"

	"interleave/reports/analysis/stats"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

const (
	// busyCPUs is the utilization from which a message often waits for a CPU that another process holds.
	busyCPUs = 0.7
	// toleratedOtherCPU is the share of the CPUs that may go to others. The kernel's work for the logs takes up to a sixth.
	toleratedOtherCPU = 0.3
	// toleratedExcess is the share by which a time may exceed that of its probe, or a throughput that of the other side.
	toleratedExcess = 0.05
)

// conditions are those under which a run's costs were fitted. An entry is zero if its delay is.
type conditions struct {
	network, fsync delayed
	otherCPU       float64
}

// interference returns a note for each way in which the machines, rather than the protocol, have shaped a measurement. The
// fitted times include what the probes have suffered, so only a difference from that counts, and only if it can explain the
// error of the predicted throughput.
func interference(measured *result.Result, predicted float64, probed conditions) (notes []note.Note) {
	add := func(kind note.Kind, applies bool) {
		if applies {
			notes = append(notes, finding.Note(kind, note.Args{}))
		}
	}
	exceeds := func(excessNS int64, of time.Duration) bool { return float64(excessNS) > toleratedExcess*float64(of) }
	m := measured.Measured
	delaysMessages, delaysWrites := m.DelayNS > 0, m.FsyncDelayNS > 0 && m.LogWriteNS > 0
	message := probed.network.Time.Mean()
	write := probed.fsync.Time.Mean() + message // A replicated entry takes two of each, so a slow network hides a slow disk.
	lateness := m.TimerLatenessNS - max(probed.network.TimerLatenessNS, probed.fsync.TimerLatenessNS)
	slowdown := m.LogWriteNS - probed.fsync.LogWriteNS

	add(finding.OtherPrograms, max(m.OtherCPU, probed.otherCPU) > toleratedOtherCPU)
	add(finding.ArrivalsLate, measured.Committed > 0 && exceeds(m.ArrivalLatenessNS, time.Duration(measured.Latency.MeanNS)))
	// Without delays, busy CPUs are what the user has asked to measure.
	add(finding.MachineBusy, (delaysMessages || delaysWrites) && m.CPUUtilization >= busyCPUs)
	switch {
	case predicted > (1+toleratedExcess)*measured.Throughput:
		add(finding.TimersLate, delaysMessages && exceeds(lateness, message) || delaysWrites && exceeds(lateness, write))
		add(finding.DiskSlowed, delaysWrites && exceeds(slowdown, write))
	case predicted < (1-toleratedExcess)*measured.Throughput:
		add(finding.ProbeSlowed, delaysMessages && exceeds(-lateness, message) || delaysWrites && exceeds(-slowdown, write))
	}
	return notes
}

// disturbedSlice finds a slice that is much slower than the others, by more than their spread or chance explains. share is
// its throughput relative to theirs.
func disturbedSlice(all []result.Slice) (index int, share float64, found bool) {
	const leastSlices, largestShare, deviations = 3, 0.75, 3
	if len(all) < leastSlices {
		return 0, 0, false
	}
	var rates []float64
	for _, s := range all {
		rates = append(rates, s.Throughput)
	}
	slowest := slices.Min(rates)
	index = slices.Index(rates, slowest)
	others := slices.Delete(rates, index, index+1)
	mean, squares := stats.MeanAndSquares(others)
	poisson := mean / time.Duration(all[index].WindowNS).Seconds()
	deviation := math.Sqrt(max(squares/float64(len(others)-1), poisson))
	return index, slowest / mean, slowest < largestShare*mean && mean-slowest > deviations*deviation
}
