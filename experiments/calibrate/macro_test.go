package calibrate

import (
	"fmt"
	"strings"
	"testing"

	"interleave/sim/spec/testbed"
)

const (
	ycsbMacros = "#define THREAD_CNT 4\n#define WORKLOAD YCSB\n#define CC_ALG NO_WAIT\n#define SYNTH_TABLE_SIZE 3000\n" +
		"#define ZIPF_THETA 0.5\n#define ABORT_PENALTY 1000\n"
	serverHeader  = ycsbMacros + "#define READ_PERC 0.5\n#define ARIA_BATCH_SIZE 8\n#define OUR_WINDOW 1\n"
	clusterHeader = ycsbMacros + "#define NODE_CNT 3\n#define PART_CNT NODE_CNT\n#define MAX_TXN_IN_FLIGHT 50\n" +
		"#define TXN_WRITE_PERC 0.5\n#define TUP_WRITE_PERC 0.5\n#define PER_ROW_VALID false\n"
)

func headerSource(t *testing.T, text string) Source {
	t.Helper()
	file, err := testbed.Open("config.h", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return Source{Flags: Settings{{Setting: requestsName, Value: "100"}}, Load: NewSource("").Load, HasFile: true, Testbed: file}
}

func TestMacroColumnEditsTheHeader(t *testing.T) {
	for _, c := range []struct{ header, table, lastRow string }{
		{clusterHeader, "CC_ALG,THREAD_CNT NO_WAIT,2 NO_WAIT,4 NO_WAIT,8", "protocol 2pl-nowait cpus 8"},
		{clusterHeader, "TXN_WRITE_PERC 0 0.5 1", "macro TXN_WRITE_PERC=1"},
		{clusterHeader, "node_cnt,thread_cnt 2,1 4,8", "machines 4 cpus 8"},
		{clusterHeader, "BACKOFF False True", "macro BACKOFF=True"},
		{clusterHeader, "CC_ALG MAAT OCC", "macro CC_ALG=OCC protocol occ-parallel"},
		{serverHeader, "THREAD_CNT,ZIPF_THETA 1,0.9 8,0.9", "clients 8 theta 0.9"},
		{serverHeader, "CC_ALG,THREAD_CNT SILO,2 ARIA,2", "protocol aria macro THREAD_CNT=2"},
		{serverHeader + "#define NO_WAIT 1\n#define SILO 9\n", "CC_ALG 1 9", "macro CC_ALG=9 protocol silo"},
		{serverHeader, "READ_PERC 0.1 0.9", "macro READ_PERC=0.9"},
	} {
		lines := strings.Fields(c.table)
		p, err := New("m.csv", lines[0]+",tput\n"+strings.Join(lines[1:], ",1000\n")+",1000\n", headerSource(t, c.header), Options{})
		if err != nil || len(p.rows) != len(lines)-1 {
			t.Errorf("%s: got %v, want a row for each line", c.table, err)
			continue
		}
		for n, r := range p.rows {
			text := c.header
			for i, macro := range strings.Split(lines[0], ",") {
				text += fmt.Sprintf("#define %s %s\n", macro, strings.Split(lines[n+1], ",")[i])
			}
			edited := headerSource(t, text)
			if want, err := edited.expand(edited.Flags); err != nil || !sameRuns(r.runs, want.runs) {
				t.Errorf("%s: row %d is not the edited header's run (%v): %s", c.table, n+2, err, r.runs[0].Command())
			}
		}
		if got := p.rows[len(p.rows)-1].own.String(); got != c.lastRow {
			t.Errorf("%s: the last row has %s, want %s", c.table, got, c.lastRow)
		}
	}
}

func TestElementColumnEditsTheXML(t *testing.T) {
	const xml = `<parameters><type>%s</type><scalefactor>%s</scalefactor><terminals>%s</terminals>
		<works><work><time>1</time><rate>%s</rate><weights>%s</weights></work></works><transactiontypes>
		<transactiontype><name>NewOrder</name></transactiontype><transactiontype><name>Payment</name></transactiontype>
		<transactiontype><name>Delivery</name></transactiontype></transactiontypes></parameters>`
	rows := [][]any{{"MYSQL", "16", "8", "unlimited", "10,80,10"}, {"POSTGRES", "4", "2", "100000", "60,30,10"}}
	table := "type;Scale factor;terminals;rate;weights;tput\n"
	for _, cells := range rows {
		table += fmt.Sprintf("%s;%s;%s;%s;%s;100\n", cells...)
	}
	p, err := New("m.csv", table, headerSource(t, fmt.Sprintf(xml, "POSTGRES", "1", "1", "10", "45,45,10")), Options{})
	if err != nil {
		t.Fatal(err)
	}
	for i, cells := range rows {
		edited := headerSource(t, fmt.Sprintf(xml, cells...))
		if want, err := edited.expand(edited.Flags); err != nil || !sameRuns(p.rows[i].runs, want.runs) {
			t.Errorf("%v is not the edited file's run (%v): %s", cells, err, p.rows[i].runs[0].Command())
		}
	}
}

func TestMacroColumnErrors(t *testing.T) {
	for table, want := range map[string]string{
		"OUR_WINDOW,tput\n1,10\n2,20\n":     "cannot be averaged",
		"ABORT_PENALTY,tput\n5,10\n,20\n":   "row 3, column 1: ABORT_PENALTY: the cell is empty",
		"ABORT_PENALTY,tput\n5,10\n-1,20\n": "row 3, column 1: config.h: ABORT_PENALTY is -1",
		"TXN_WRITE_PERC,tput\n1,10\n":       "unknown", // a macro of another testbed
	} {
		if _, err := New("m.csv", table, headerSource(t, serverHeader), Options{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %q", table, err, want)
		}
	}
}
