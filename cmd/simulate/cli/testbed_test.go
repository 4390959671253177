package cli

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"interleave/sim"
)

// The connection details of a BenchBase configuration reach neither an output nor a saved file.
func TestBenchBaseCredentialsAreNotSaved(t *testing.T) {
	const config = `<parameters><type>POSTGRES</type><url>jdbc:postgresql://secret/db</url><username>secret</username><password>secret</password>
<terminals>2</terminals><works><work><time>60</time><rate>unlimited</rate><weights>100</weights></work></works>
<transactiontypes><transactiontype><name>SendPayment</name></transactiontype></transactiontypes></parameters>`
	dir := filepath.Join(t.TempDir(), "out")
	for _, flag := range []string{"--print-spec", "--print-link", "--out=" + dir} {
		out, errs, code := command(sim.Run, config, "run", "--spec", "-", "--protocol", "NO_WAIT", "--requests", "20", "--warmup", "1ms", flag)
		if code != 0 || !strings.Contains(out, "2pl-nowait") || !strings.Contains(errs, "3 of its settings are ignored") || strings.Contains(out+errs, "secret") {
			t.Errorf("%s: exit code %d:\n%s%s", flag, code, out, errs)
		}
	}
	files := contents(t, dir)
	if !strings.Contains(files["spec.yaml"], "send-payment=100") {
		t.Errorf("the saved spec lacks the mix:\n%s", files["spec.yaml"])
	}
	for name, text := range files {
		if strings.Contains(text, "secret") {
			t.Errorf("%s has a connection detail", name)
		}
	}
}

func TestPrintedSpecListsIgnoredSettings(t *testing.T) {
	const config = "#define CC_ALG SILO\n#define VALIDATION_LOCK \"waiting\"\n#define MAX_TXN_DURATION 60.0\n"
	out, errs, code := command(sim.Run, config, "run", "--spec", "-", "--print-spec")
	if code != 0 || !strings.HasSuffix(out, "were ignored:\n#   MAX_TXN_DURATION VALIDATION_LOCK\n") {
		t.Errorf("exit code %d:\n%s%s", code, out, errs)
	}
}

func TestMetricOfTransactionByItsTestbedName(t *testing.T) {
	run := func(metric string) string {
		out, errs, code := command(sim.Run, "", "run", "--workload", "smallbank", "--workload-param", "transactions=Balance=1,SendPayment=1",
			"--protocol", "NO_WAIT", "--replication", "none", "--distribution", "uniform", "--requests", "50", "--warmup", "1ms", "--metric", metric)
		if code != 0 {
			t.Fatalf("%s: exit code %d:\n%s", metric, code, errs)
		}
		_, row, _ := strings.Cut(out, "\n2pl-nowait")
		return strings.Join(strings.Fields(row)[:2], " ")
	}
	if got, want := run("SendPayment.p50"), run("send-payment.p50"); got != want || !strings.HasSuffix(want, "s") {
		t.Errorf("the median latency is %q, want %q", got, want)
	}
}

// Aria's threads have a batch each, so its row has other clients than Silo's. The two are still ranked together.
func TestRowsOfAHeaderAreConvertedSeparately(t *testing.T) {
	const config = "#define THREAD_CNT 2\n#define ARIA_BATCH_SIZE 4\n#define ZIPF_THETA 0.9\n#define SYNTH_TABLE_SIZE 5000\n#define ABORT_PENALTY 2000\n"
	run := func(args ...string) string {
		out, errs, code := command(sim.Run, config, args...)
		if code != 0 {
			t.Fatalf("%q: exit code %d:\n%s%s", args, code, out, errs)
		}
		return out
	}
	sweep := func(flags ...string) string {
		return run(append([]string{"run", "--spec=-", "--requests=100", "--warmup=100us"}, flags...)...)
	}
	dir := filepath.Join(t.TempDir(), "out")
	both := sweep("--protocol=ARIA,SILO", "--charts=throughput", "--out", dir)
	link := strings.TrimSpace(sweep("--protocol=ARIA,SILO", "--print-link"))
	for _, out := range []string{both, run("report", dir), run("run", "--link", link)} {
		if !regexp.MustCompile(`\nsilo .*\naria |\naria .*\nsilo `).MatchString(out) || !strings.Contains(out, "also varied: clients, cpus") {
			t.Errorf("want one ranking, and the settings that differ:\n%s", out)
		}
	}
	run("verify", dir)
}

// Whatever cannot run the phases of a BenchBase configuration runs its first one, and says so.
func TestBenchBasePhasesGiveWayToASteadyLoad(t *testing.T) {
	const config = `<parameters><terminals>2</terminals><works><work><time>600</time><rate>unlimited</rate><weights>100</weights></work>
<work><time>600</time><rate>10</rate><weights>100</weights></work></works>
<transactiontypes><transactiontype><name>SendPayment</name></transactiontype></transactiontypes></parameters>`
	for args, want := range map[string]string{
		"run --print-spec":                "a shorter --duration gives a quicker estimate",
		"run --print-spec --extend none":  "work-2:10m:think=",
		"run --print-spec --rate 0":       `"work-2:10m"`,
		"run --print-spec --extend both":  "with --extend both, the file's phases do not apply",
		"run --print-spec --clients peak": "with --clients peak, the file's phases do not apply",
	} {
		out, errs, code := command(sim.Run, config, strings.Fields(args+" --spec -")...)
		if code != 0 || !strings.Contains(out+errs, want) || strings.Contains(out, "work-2") == strings.Contains(want, "do not apply") {
			t.Errorf("%s: exit code %d, want %q:\n%s%s", args, code, want, out, errs)
		}
	}
}
