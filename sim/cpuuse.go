package sim

import (
	"time"

	"interleave/internal/engine/fault"
	"interleave/nodes"
	"interleave/reports/result"
	"interleave/sim/station"
	"interleave/txnproto"
)

// cpuUse divides the busy time of a machine's CPUs by activity. It returns nil if they were idle.
//
// The time of a job is recorded when it is submitted, so with a growing queue the recorded activities can exceed the
// busy time. The shares are then those of their sum.
func cpuUse(w *nodes.Work, cpu station.CPUStats) *result.CPUUse {
	replication := w.ReplicationCPU + w.ApplyCPU
	recorded := w.ControlCPU + w.MessageCPU + replication
	total := max(cpu.Busy, recorded)
	if total == 0 {
		return nil
	}
	return &result.CPUUse{
		Operations: share(total-recorded, total), ConcurrencyControl: share(w.ControlCPU, total),
		Messages: share(w.MessageCPU, total), Replication: share(replication, total),
	}
}

// allMessageCPU returns the time spent on sending and receiving, for transactions and for replication.
func allMessageCPU(w *nodes.Work) time.Duration { return w.MessageCPU + w.ReplicationCPU }

// messageCPUFor estimates a node's time for the messages of the attempts that took the given CPU time. Message time is not
// attributed to attempts, so it is divided in the proportions of the time that is.
func messageCPUFor(w *nodes.Work, attempts time.Duration) time.Duration {
	return time.Duration(float64(w.MessageCPU) * share(attempts, w.UsefulCPU+w.WastedCPU+w.RolledBackCPU))
}

// usefulCPU returns the CPU time that a node spent on attempts that committed, including all replication.
func usefulCPU(w *nodes.Work) time.Duration {
	messages := w.MessageCPU - messageCPUFor(w, w.WastedCPU+w.RolledBackCPU)
	return w.UsefulCPU + messages + w.ReplicationCPU + w.ApplyCPU
}

// machineLoad is the use of one machine's CPUs during the measurement window.
type machineLoad struct {
	service string // "" for a node
	station.CPUStats
	// mainCost is the setting that accounts for more of the time than anything else. It is "" if that is the time of
	// operations, commits or checks, which are not measured separately.
	mainCost string
	checks   time.Duration // the time of concurrency control, without the stages' time per transaction
}

func machineLoadOf(service string, w nodes.Work, cpu station.CPUStats, stages []stageLoad) machineLoad {
	settings := []string{"cpu-message", "cpu-apply", "cpu-row"}
	messages := allMessageCPU(&w)
	times := map[string]time.Duration{"cpu-message": messages, "cpu-apply": w.ApplyCPU, "cpu-row": w.ScanCPU}
	checks := w.ControlCPU
	for _, l := range stages {
		setting, d := string(l.stage.Cost), l.fixedTime
		settings, times[setting], checks = append(settings, setting), times[setting]+d, checks-d
	}
	l := machineLoad{service: service, CPUStats: cpu, checks: checks}
	most := max(cpu.Busy-messages-w.ControlCPU-w.ApplyCPU-w.ScanCPU, checks, 0)
	for _, setting := range settings {
		if times[setting] > most {
			l.mainCost, most = setting, times[setting]
		}
	}
	return l
}

// machineLoads returns the load on the busiest node, on the timestamp oracle, and on the busiest other service.
func machineLoads(r *run) (node, oracle, service machineLoad) {
	keepBusier := func(busiest *machineLoad, l machineLoad) {
		if l.Utilization() > busiest.Utilization() {
			*busiest = l
		}
	}
	for n := range txnproto.NodeID(r.spec.Machines) {
		keepBusier(&node, machineLoadOf("", nodes.ServerOf(r.cluster, n).Work, r.cluster.CPU(n).Stats(), stageLoads(r, n)))
	}
	for i, s := range r.cluster.Services() {
		busiest := &service
		if s.Name() == fault.Oracle {
			busiest = &oracle
		}
		keepBusier(busiest, machineLoadOf(s.Name(), nodes.ServiceWork(r.cluster, i), s.CPU().Stats(), nil))
	}
	return node, oracle, service
}
