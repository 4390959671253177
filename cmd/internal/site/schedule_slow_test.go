//go:build slow && unix

package site

import (
	"strings"
	"testing"

	"interleave/internal/testutil/browser"
)

func TestScheduleSteps(t *testing.T) {
	t.Parallel()
	p := native.open(t, "view=schedule")
	stepThroughDeadlock(t, p)
	stepThroughWriteSkew(t, p)
	editSchedule(t, p)
	stepThroughSystems(t, p)
}

func stepThroughDeadlock(t *testing.T, p *browser.Page) {
	waitForSchedule(p, ".verdict", "What happens next?")
	p.Click(".controls .primary")
	waitForSchedule(p, ".explain", "T2 reads x=100 under a shared lock")
	p.Press("ArrowRight")
	waitForSchedule(p, ".explain", "T1 must wait to write x")
	p.Press("ArrowRight")
	waitForSchedule(p, ".explain", "Deadlock:")
	waitForSchedule(p, ".chip.bad", "T2 exclusive")
	waitForSchedule(p, ".graph", "victim")
	p.Wait(shows(".editor mark", "w2(x=x-5)") + " && location.hash.includes('step=4')")
	audit(t, p)
	p.Click(".controls .back")
	waitForSchedule(p, ".position", "3 of 6")
	p.Click(".lanes li:nth-child(6) .op")
	waitForSchedule(p, ".explain", "T1 commits")
	p.Press("ArrowLeft")
	waitForSchedule(p, ".explain", "T1 resumes and writes x=110")
	p.Press("Space")
	waitForSchedule(p, ".explain", "its commit is not run")
	waitForSchedule(p, ".play", "Replay")
	waitForSchedule(p, ".verdict", "T2 aborts in a deadlock")
}

func stepThroughWriteSkew(t *testing.T, p *browser.Page) {
	p.Click(".examples li:nth-child(4) a")
	waitForSchedule(p, ".explain", "T1 reads y=2")
	for _, want := range []string{"T2 reads x=1", "T1 writes x=2", "T2 writes y=1", "T1 commits", "not serializable"} {
		p.Press("ArrowRight")
		waitForSchedule(p, ".explain", want)
	}
	waitForSchedule(p, ".verdict b.bad", "Not serializable: write skew")
	waitForSchedule(p, ".others", "Compare")
	p.Click(".others header button")
	p.Wait(shows("dialog tr", "dangerous structure"))
	p.Press("Escape")
	p.Wait("!document.querySelector('dialog')")
	p.Click(".download")
	p.Wait("document.querySelector('[data-file]') !== null")
	if svg := p.Download("[data-file='timeline.svg']", "timeline.svg"); !strings.Contains(svg, "w(y=x)") {
		t.Errorf("the timeline lacks the last write:\n%s", svg)
	}
	p.Press("Escape")
}

func editSchedule(t *testing.T, p *browser.Page) {
	visit(p, scheduleLink("w1(m) r2(m) w1(m) c1 c2", "mvto")+"&step=3&note=From+a+lab")
	waitForSchedule(p, ".explain", "T1 is too late to write m")
	p.Wait(shows(".runs [aria-pressed=true]", "Textbook") + " && " + shows(".origin", "From a lab"))
	typeSchedule(p, "R1(P) q2")
	p.Wait(shows(".editor mark.bad", "q2") + " && " + shows("[role=alert]", "column 7"))
	p.Wait("document.querySelector('.result.stale') !== null && !document.querySelector('.origin') && location.hash.includes('q2')")
	typeSchedule(p, "R1(P) R2(P) V1 V2 W1(P)")
	waitForSchedule(p, ".notice", "cannot run a validation exercise")
	p.Click("#skip-steps")
	waitForSchedule(p, ".verdict", "T2 aborts: validation")
	p.Resize(390, 800)
	audit(t, p)
}

func stepThroughSystems(t *testing.T, p *browser.Page) {
	const script = `create table t (id int primary key, n int); insert into t values (1, 41);
A: begin; B: begin; B: select n from t; A: update t set n = 1; B: update t set n = 2; A: commit; B: commit;`
	visit(p, scheduleLink(script, "postgres")+"&step=3&param=default_transaction_isolation=serializable")
	waitForSchedule(p, ".debugger td", "41")
	p.Press("ArrowRight", "ArrowRight")
	waitForSchedule(p, ".explain", "B waits for A")
	p.Press("ArrowRight", "ArrowRight")
	waitForSchedule(p, ".explain", "Error 40001")
	p.Click("#skip-steps")
	waitForSchedule(p, ".verdict", "B fails: serialization failure")
	waitForSchedule(p, ".others", "InnoDB")
	visit(p, scheduleLink("r1(x) r2(x) w1(x) w2(x) c1 c2", "foundationdb")+"&step=6")
	waitForSchedule(p, ".explain", "not_committed")
}
