package diagnosis

import (
	"cmp"
	"strconv"
	"time"

	"interleave/internal/kernel/fault"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/result/note"
)

// busiestMachines returns the busiest node, the timestamp oracle, and the busiest other service.
func (l *Load) busiestMachines() (node, oracle, service Machine) {
	keepBusier := func(busiest *Machine, m Machine) {
		if m.Utilization() > busiest.Utilization() {
			*busiest = m
		}
	}
	for _, m := range l.Nodes {
		keepBusier(&node, m)
	}
	for _, m := range l.Services {
		if m.Service == fault.Oracle {
			keepBusier(&oracle, m)
		} else {
			keepBusier(&service, m)
		}
	}
	return node, oracle, service
}

// busiestThread returns the thread with the highest utilization. It is zero if no stage has had work.
func (l *Load) busiestThread() (busiest Thread) {
	for _, n := range l.Nodes {
		for _, t := range n.Threads {
			if t.Utilization() > busiest.Utilization() {
				busiest = t
			}
		}
	}
	return busiest
}

// checkTime returns the time of concurrency control, without the stages' time per transaction.
func (m *Machine) checkTime() time.Duration {
	checks := m.Work.ControlCPU
	for _, t := range m.Threads {
		checks -= t.FixedTime
	}
	return checks
}

// mainCost returns the setting that accounts for more of the CPU time than anything else. It is "" if that is the time
// of operations, commits or checks, which are not measured separately.
func (r *run) mainCost(m *Machine) (main string) {
	w := &m.Work
	messages := w.MessageCPU + w.ReplicationCPU
	ofMessages := "cpu-message"
	if r.Settings.CPUWakeup > r.Settings.CPUMessage {
		ofMessages = "cpu-wakeup"
	}
	settings := []string{ofMessages, "cpu-apply", "cpu-row", "cpu-log"}
	times := map[string]time.Duration{ofMessages: messages, "cpu-apply": w.ApplyCPU, "cpu-row": w.ScanCPU, "cpu-log": w.LogCPU}
	for _, t := range m.Threads {
		settings = append(settings, string(t.Stage.Cost))
		times[string(t.Stage.Cost)] += t.FixedTime
	}
	most := max(m.Busy-messages-w.ControlCPU-w.ApplyCPU-w.ScanCPU-w.LogCPU, m.checkTime(), 0)
	for _, setting := range settings {
		if times[setting] > most {
			main, most = setting, times[setting]
		}
	}
	return main
}

// saturatedCPUs returns the note on the CPUs of a node or a group.
func (r *run) saturatedCPUs(m *Machine) note.Note {
	args := note.Args{Setting: cmp.Or(r.mainCost(m), r.mainCPUCost())}
	switch g := m.Group; {
	case g.IsEveryone(r.Settings.Machines):
		args.Subject = "the nodes and clients"
	case !g.IsOneNode() || g.CPUs > 0:
		args.Subject = g.Name()
	case len(r.Load.Copies) > 0:
		args.Subject = r.slowestReplica(m)
	}
	if m.Group.CPUs > 0 {
		args.Value = strconv.Itoa(m.Group.CPUs)
	}
	return finding.Note(finding.CPUSaturated, args)
}

// slowestReplica names the node whose replicas fall behind or hold up the others, or returns "" if several are saturated alike.
func (r *run) slowestReplica(busiest *Machine) string {
	if c, found := r.laggingCopy(); found {
		return c.Node.String()
	}
	for i := range r.Load.Nodes {
		if m := &r.Load.Nodes[i]; m.Utilization() >= runset.SaturatedUtilization && m.Group.Name() != busiest.Group.Name() {
			return ""
		}
	}
	return busiest.Group.Name()
}

// mainCPUCost returns the name of the setting that accounts for the most CPU time. It considers only operations,
// checks and commits, and assumes that cpu-check is charged once per operation, and cpu-commit once per attempt.
func (r *run) mainCPUCost() string {
	s, opsPerAttempt := &r.Settings, time.Duration(r.result.Operations/r.result.FinishedAttempts())
	switch perOp := max(s.CPUOp.Mean(), s.CPUCheck); {
	case s.CPUCommit.Mean()/max(opsPerAttempt, 1) > perOp:
		return "cpu-commit"
	case s.CPUCheck > s.CPUOp.Mean():
		return "cpu-check"
	case perOp > 0:
		return "cpu-op"
	default:
		return ""
	}
}

// mainServiceCost is mainCPUCost for a service, which executes no operations.
func (m *Machine) mainServiceCost() string {
	if 2*m.checkTime() > m.Busy {
		return "cpu-check"
	}
	return "cpu-commit"
}

// saturatedNote names the stage, and the setting that accounts for most of its time.
func (t *Thread) saturatedNote() note.Note {
	setting := "cpu-check"
	if t.FixedTime > 0 && 2*t.FixedTime >= t.Busy {
		setting = string(t.Stage.Cost)
	}
	return finding.Note(finding.StageSaturated, note.Args{Subject: t.Stage.Name, Setting: setting})
}
