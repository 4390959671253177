package testbed

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/message"
)

// withWorks adds phases after that of tpccXML, which has 8 terminals, 2 s of warm-up, 10 s, the rate 50 and the weights 60,40.
func withWorks(works ...string) string {
	return edit(tpccXML, "</works>", strings.Join(works, "")+"</works>")
}

func workXML(seconds int, rate, weights string, more ...string) string {
	return fmt.Sprintf("<work><time>%d</time><rate>%s</rate><weights>%s</weights>%s</work>", seconds, rate, weights, strings.Join(more, ""))
}

func TestPhases(t *testing.T) {
	const two, unknown = "<active_terminals>2</active_terminals>", "may change the result"
	const waits = "</name><preExecutionWait>%d</preExecutionWait><postExecutionWait>%d</postExecutionWait>"
	closed := func(text string) string { return edit(text, ">50<", ">unlimited<") }
	waiting := func(text string, newOrder, payment int) string {
		return edit(text, "NewOrder</name>", "NewOrder"+fmt.Sprintf(waits, newOrder, 12000), "Payment</name>", "Payment"+fmt.Sprintf(waits, payment, 12000))
	}
	checkDifferences(t, []difference{
		{
			withWorks(workXML(5, "80", "10,90"), workXML(7, "50", "60,40", "<warmup>3</warmup>")),
			"rate=50\n|warmup=2s\n|phases=work-1:12s;work-2:5s:rate=80,weight.new-order=10,weight.payment=90;work-3:7s\n|BenchBase drops them",
			"duration|only phase|" + unknown,
		},
		{closed(withWorks(workXML(5, "unlimited", "60,40", two))), "clients=8\n|phases=work-1:12s;work-2:5s:clients=2\n", "rate="},
		{withWorks(workXML(5, "50", "60,40", two)), "phases=work-1:12s;work-2:5s\n|every phase has 8 terminals", "drops"},
		{edit(withWorks(workXML(5, "50", "60,40")), "<work>", `<work arrival="poisson">`), "phases=", "evenly|" + unknown},
		// The run needs the transactions of all phases.
		{
			edit(withWorks(workXML(5, "50", "0,100")), "60,40", "100,0", "NewOrder", "ReadRecord", "Payment", "UpdateRecord"),
			"classes=read-record:100:read=1; update-record:100:update=1\n|work-1:12s:weight.update-record=0;work-2:5s:weight.read-record=0\n", "",
		},
		// Each of 8 terminals has 160 ms for a request at 50 per second, and the request takes about 4 ms.
		{withWorks(workXML(5, "unlimited", "60,40")), "phases=work-1:12s:think=exp:155.|;work-2:5s\n|cannot switch", "rate="},
		{
			withWorks(workXML(5, "disabled", "60,40"), workXML(7, "60", "60,40")),
			"phases=work-1:12s;work-3:7s:rate=60\n|disabled phases are left out", unknown,
		},
		{withWorks(workXML(5, "disabled", "60,40")), "duration=12s\n|only phase 1 of the 2", "phases="},
		{withWorks(workXML(3600, "50", "60,40")), "max-virtual-time=1h0m12s\n", ""},
		// The standard waits follow the mix. Others become its mean, which is 0.6 × 13 s + 0.4 × 14 s at first.
		{waiting(withWorks(workXML(5, "50", "0,100")), 18000, 3000), "terminals=standard\n|work-2:5s:weight.new-order=0", "think="},
		{waiting(withWorks(workXML(5, "50", "0,100")), 1000, 2000), "think=exp:13.4s\n|work-2:5s:think=exp:14s,", ""},
		// The warm-up is that of the first phase, even if it is disabled.
		{edit(withWorks(workXML(5, "80", "60,40", "<warmup>3</warmup>")), ">50<", ">disabled<"), "warmup=2s\n|duration=7s\n", unknown},
		{edit(withWorks(workXML(5, "80", "60,40"), workXML(1, "80", "60,40")), ">50<", ">disabled<"), "warmup=2s\n|phases=work-2:7s;work-3:1s\n", unknown},
		{withWorks(strings.Repeat(workXML(1, "50", "60,40"), 999)), ";work-1000:1s\n", ""},
	})
	if got := describe(edit(withWorks(workXML(5, "50", "60,40")), ">10<", ">0<")); !strings.HasPrefix(got, `error: f:10: <time> is "0"`) {
		t.Errorf("an error in the first phase gives\n%s", got)
	}
}

func TestFlagsOverridePhases(t *testing.T) {
	text := withWorks(workXML(30, "80", "10,40", "<active_terminals>2</active_terminals>"))
	for _, c := range []struct {
		flags        Overrides
		phases, note string
	}{
		{Overrides{"duration": {"4s"}}, "work-1:1s;work-2:3s:rate=80,weight.new-order=10", "scaled to fit --duration"},
		{Overrides{"duration": {"5s"}, "warmup": {"1s"}}, "work-1:2s;work-2:3s:rate=80,weight.new-order=10", "scaled to fit --duration"},
		{Overrides{"warmup": {"5s"}}, "work-1:15s;work-2:30s:rate=80,weight.new-order=10", ""},
		{Overrides{"rate": {"0"}}, "work-1:12s;work-2:30s:clients=2,weight.new-order=10", ""},
		{Overrides{"rate": {"9"}}, "work-1:12s;work-2:30s:weight.new-order=10", "every phase has 8 terminals"},
		{Overrides{"rate": {"0"}, "clients": {"3"}, "workload-param.transactions": {"payment=1"}}, "work-1:12s;work-2:30s", ""},
		{Overrides{"workload": {"bank"}}, "work-1:12s;work-2:30s:rate=80", "do not apply to the workload bank"},
		{Overrides{"requests": {"100"}}, "", "--requests, the file's phases do not apply"},
		{Overrides{"clients": {"peak"}}, "", "--clients peak, the file's phases do not apply"},
		{Overrides{"phases": {"a:1s"}}, "", "--phases, the file's phases do not apply"},
	} {
		config, err := read([]byte(text), c.flags)
		if err != nil {
			t.Fatalf("%v: %v", c.flags, err)
		}
		got := map[string]string{}
		for _, s := range config.Settings {
			got[s.Key] = s.Value
		}
		notes := strings.Join(message.Strings(config.Approximations), "\n")
		if got["phases"] != c.phases || got["duration"] != "" && got["phases"] != "" || !strings.Contains(notes, c.note) {
			t.Errorf("%v gives %v, with the notes\n%s\nwant the phases %q, no duration, and the note %q", c.flags, got, notes, c.phases, c.note)
		}
	}
}

func TestDurationMustFitEveryPhase(t *testing.T) {
	_, err := read([]byte(withWorks(workXML(30, "80", "10,40"))), Overrides{"duration": {"3ms"}})
	if err == nil || !strings.Contains(err.Error(), "--duration is too short for phase 1") {
		t.Errorf("got %v, want a refusal of the duration", err)
	}
}

func TestSteadyFileHasItsFirstPhase(t *testing.T) {
	file, err := Open("f", []byte(withWorks(workXML(5, "80", "10,90"))))
	if err != nil {
		t.Fatal(err)
	}
	file.Steady = true
	config, err := file.Convert(nil)
	if err != nil || config.HasPhases || !slices.Contains(config.Settings, Setting{"duration", "12s"}) {
		t.Errorf("got %v (%v): want the 12 s of the first phase", config, err)
	}
}
