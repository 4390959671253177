package main

import (
	"cmp"
	"context"
	_ "embed"
	"encoding/csv"
	"errors"
	"fmt"
	"math"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"interleave/sim"
)

const (
	leaderlessCellsFile = "docs/evidence/leaderless.csv"

	// The study tiga has 1/tigaScale of the load of tigaProxies proxies.
	tigaScale, tigaProxies = 20, 8

	// tigaTPCC is the testbed of that study at full scale, with its CPU times scaled back. Fewer districts would change the
	// contention. A proxy has at most as many open requests as it sends in a second.
	tigaTPCC = "--workload tpcc --pipeline --workload-param variant=janus --workload-param warehouses=6 " +
		"--workload-param transactions=new-order=44,payment=44,order-status=4,delivery=4,stock-level=4 " +
		"--network rtt:carolina=0.2/121/117/201;finland=121/0.2/216/280;brazil=117/216/0.2/302;hong-kong=201/280/302/0.2 " +
		"--nodes 24 --shards 6 --replicas 3 --leaders carolina --replication quorum " +
		"--cpus 1 --cpu-op exp:1.5us --cpu-commit exp:3us --cpu-check 450ns --cpu-step 15ns --cpu-message 750ns " +
		"--retry immediate --max-attempts 21 --warmup 0s --duration 30s --rate %[1]g --clients %[1]g --max-open %[1]g --protocol %[2]s"
)

// tigaProtocols has the flags of the protocols that differ from their namesakes. The testbed's Paxos log is in memory.
// Its wound-wait takes ages from each coordinator's own counter (deptran/tpl/ps.cc), and also wounds waiters (WoundDieALock).
var tigaProtocols = map[string]string{
	"2pl":   "2pl-woundwait --param queue=fifo --param timestamp=count --fsync 0s --log-writes async --rpcs-in-flight 0",
	"occ":   "occ --fsync 0s --log-writes async --rpcs-in-flight 0",
	"tapir": "tapir --param votes=unanimous",
}

//go:embed measured/tiga.csv
var tigaTable string

// The metrics of Tiga's summaries, in the order of tigaTable. They cover all requests that ended, even if given up.
const (
	tigaThroughput = iota // thousands per second
	tigaP50               // milliseconds
	tigaP90
	tigaCommitRate // percent
	tigaMetrics
)

// tigaCell is a row of tigaTable, with its prediction.
type tigaCell struct {
	sweep, protocol, theta string
	rate                   float64 // of one proxy
	measured, predicted    [tigaMetrics]float64
}

func runLeaderless() error {
	reader := csv.NewReader(strings.NewReader(tigaTable))
	reader.Comment = '#'
	rows, err := reader.ReadAll()
	if err != nil {
		return err
	}
	const settings = 4 // columns
	for _, name := range rows[0][settings:] {
		rows[0] = append(rows[0], "predicted_"+name)
	}
	cells := make([]tigaCell, len(rows)-1)
	for i, row := range rows[1:] {
		c := &cells[i]
		if _, err := fmt.Sscan(strings.Join(row, " "), &c.sweep, &c.protocol, &c.theta, &c.rate,
			&c.measured[tigaThroughput], &c.measured[tigaP50], &c.measured[tigaP90], &c.measured[tigaCommitRate]); err != nil {
			return fmt.Errorf("tiga.csv: %v: %w", row, err)
		}
	}
	if err := predictAll(cells); err != nil {
		return err
	}
	for i, c := range cells {
		for _, x := range c.predicted {
			rows[i+1] = append(rows[i+1], strconv.FormatFloat(x, 'f', 2, 64))
		}
	}
	table, err := csvText(rows)
	if err != nil {
		return err
	}
	return cmp.Or(os.WriteFile(leaderlessCellsFile, []byte(table), 0o666), leaderlessPart.write(leaderlessTable(cells)))
}

// predictAll simulates two cells at a time, the slowest first, and prints each as it ends. More would need too much memory.
func predictAll(cells []tigaCell) error {
	queue := make(chan *tigaCell, len(cells))
	var order []*tigaCell
	for i := range cells {
		order = append(order, &cells[i])
	}
	slices.SortStableFunc(order, func(a, b *tigaCell) int { return cmp.Compare(b.effort(), a.effort()) })
	for _, c := range order {
		queue <- c
	}
	close(queue)
	var workers sync.WaitGroup
	var errs [2]error
	for w := range errs {
		workers.Go(func() {
			for c := range queue {
				name := fmt.Sprint(c.sweep, " ", c.protocol, " ", c.theta, " ", c.rate)
				if err := c.predict(); err != nil {
					errs[w] = errors.Join(errs[w], fmt.Errorf("%s: %w", name, err))
					fmt.Printf("%s: %v\n", name, err)
					continue
				}
				fmt.Printf("%s: measured %v, predicted %.2f\n", name, c.measured, c.predicted)
			}
		})
	}
	workers.Wait()
	return errors.Join(errs[:]...)
}

// effort is roughly proportional to the time that the cell takes to simulate.
func (c *tigaCell) effort() float64 {
	effort := c.rate / tigaScale
	if strings.HasPrefix(c.sweep, "tpcc") { // at full scale, with about ten times the operations
		effort = 10 * c.rate
	}
	if c.protocol == "janus" || c.protocol == "tapir" { // at all replicas
		effort *= 10
	}
	return effort
}

var tracedRequest = regexp.MustCompile(`^request .* attempts (\d+) .* begin (\d+) end (\d+)`)

// requestTrace keeps the fields of the requests in a trace, whose other lines can take gigabytes.
type requestTrace struct {
	requests [][]string
	rest     string // of the last line
}

// Write implements io.Writer.
func (t *requestTrace) Write(p []byte) (int, error) {
	lines := strings.Split(t.rest+string(p), "\n")
	for _, line := range lines[:len(lines)-1] {
		if strings.HasPrefix(line, "request ") {
			t.requests = append(t.requests, tracedRequest.FindStringSubmatch(strings.Clone(line)))
		}
	}
	t.rest = lines[len(lines)-1]
	return len(p), nil
}

// flags returns those of the cell's simulation, and the factor by which its load is lower than the testbed's.
func (c *tigaCell) flags() (flags string, scale float64) {
	if strings.HasPrefix(c.sweep, "tpcc") {
		return fmt.Sprintf(tigaTPCC, c.rate*tigaProxies, cmp.Or(tigaProtocols[c.protocol], c.protocol)), 1
	}
	return fmt.Sprintf("--spec tiga --protocol %s --theta %s --rate %g", c.protocol, c.theta, c.rate*tigaProxies/tigaScale), tigaScale
}

// predict simulates the cell. It reads the trace, because a result has no latencies of requests that were given up.
func (c *tigaCell) predict() error {
	flags, scale := c.flags()
	runs, err := runsOf(flags)
	if err != nil {
		return err
	}
	var trace requestTrace
	r, err := sim.Run(context.Background(), runs[0], sim.Options{Trace: &trace})
	if err != nil {
		return err
	}
	if r.Verdict.Failed() {
		return fmt.Errorf("%s: %s", r.Verdict, r.Why)
	}
	requests, ended := trace.requests, int(r.Committed+r.GivenUp)
	if ended == 0 {
		return nil
	}
	var latencies []float64
	retried := 0 // Tiga counts every attempt of a retried request as an abort, even one that commits.
	for _, fields := range requests[len(requests)-ended:] {
		var attempts int
		var begin, end time.Duration // A proxy starts the clock when it sends a request.
		if _, err := fmt.Sscan(strings.Join(fields[1:], " "), &attempts, &begin, &end); err != nil {
			return err
		}
		latencies = append(latencies, 1000*(end-begin).Seconds())
		if attempts > 1 {
			retried += attempts
		}
	}
	slices.Sort(latencies)
	c.predicted = [...]float64{
		tigaThroughput: float64(ended) * scale / 1000 / time.Duration(r.WindowNS).Seconds(),
		tigaP50:        latencies[ended/2],
		tigaP90:        latencies[ended*9/10],
		tigaCommitRate: 100 * float64(ended) / float64(ended+retried),
	}
	return nil
}

func leaderlessTable(cells []tigaCell) string {
	table := "| Cells | Count | Throughput: median error | Largest | p50: median error | p90: median error | Commit rate: largest error, pp |\n" +
		"|---|--:|--:|--:|--:|--:|--:|"
	for _, group := range []struct{ label, sweep, protocol string }{
		{"**Development: load**", "rate", ""},
		{"**Development: skew**", "skew", ""},
		{"`janus`", "skew", "janus"},
		{"`tapir`", "skew", "tapir"},
		{"**Development: TPC-C**", "tpcc", ""},
		{"`2pl-woundwait`", "tpcc", "2pl"},
		{"`occ`", "tpcc", "occ"},
		{"`janus`", "tpcc", "janus"},
		{"`tapir`", "tpcc", "tapir"},
		{"**Development: TPC-C at the lowest load**", "tpcc-light", ""},
	} {
		var errs [tigaMetrics][]float64
		for _, c := range cells {
			if c.sweep != group.sweep || group.protocol != "" && c.protocol != group.protocol {
				continue
			}
			for m, measured := range c.measured {
				e := math.Abs(c.predicted[m] - measured)
				if m != tigaCommitRate {
					e *= 100 / measured
				}
				errs[m] = append(errs[m], e)
			}
		}
		n := len(errs[0])
		if n == 0 {
			continue
		}
		median := func(m int) float64 {
			slices.Sort(errs[m])
			return (errs[m][(n-1)/2] + errs[m][n/2]) / 2
		}
		table += fmt.Sprintf("\n| %s | %d | %.0f%% | %.0f%% | %.0f%% | %.0f%% | %.0f |", group.label, n,
			median(tigaThroughput), slices.Max(errs[tigaThroughput]), median(tigaP50), median(tigaP90), slices.Max(errs[tigaCommitRate]))
	}
	return table
}
