package timeline

import (
	"encoding/xml"
	"errors"
	"io"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

const ms = event.Time(1e6)

// An attempt is drawn as work around its waits, cut at the ends of the stretch, in the
// colour of how it ended; hovering tells the rest.
func TestClientsPicture(t *testing.T) {
	waits := []Wait{{Begin: 104 * ms, End: 116 * ms, Key: 17, For: []Who{{Txn: 9, Request: 1431, Client: 2, Number: 1}}}}
	attempts := []*Attempt{
		{Who: Who{30, 1430, 7, 3}, Begin: 90 * ms, End: 120 * ms, Ending: Aborted, Reason: txnproto.Validation, Key: 17, KeyKnown: true, Waits: waits},
		{Who: Who{31, 1430, 7, 4}, Begin: 130 * ms, End: 140 * ms, Ending: Committed},
		{Who: Who{32, 1432, 8, 1}, Begin: 195 * ms, End: 260 * ms, Ending: Committed},
		{Who: Who{33, 1433, 8, 1}, Begin: 270 * ms, End: 280 * ms, Ending: Committed}, // later
	}
	p := Clients{Title: "T & T", From: 100 * ms, To: 200 * ms, Runs: []Lines{{Name: "occ", Note: "9 txn/s", Clients: 10, Attempts: attempts}}}
	svg := p.SVG()
	hints := regexp.MustCompile(`<g class="(\w+)"><title>([^<]*)</title>`).FindAllStringSubmatch(svg, -1)
	var got []string
	for _, h := range hints {
		got = append(got, h[1]+": "+strings.ReplaceAll(h[2], noBreak, " "))
	}
	want := []string{
		"lost: client 7, request 1430, attempt 3: aborted after 30 ms, validation failure on key 17",
		"wait: client 7, request 1430, attempt 3 waited 12 ms for client 2 on key 17",
		"work: client 7, request 1430, attempt 4: committed after 10 ms",
		"work: client 8, request 1432: committed after 65 ms",
	}
	if strings.Join(got, "\n") != strings.Join(want, "\n") {
		t.Errorf("drawn:\n%s\nwant:\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
	// 100 ms are 720 wide: 4 and 4 ms of work around a wait of 12, then 10 and, cut, 5.
	var widths []string
	for _, box := range regexp.MustCompile(`M[\d.]+ [\d.]+h([\d.]+)v[\d.]+h-`).FindAllStringSubmatch(svg, -1) {
		widths = append(widths, box[1])
	}
	if s := strings.Join(widths, " "); s != "28.8 28.8 86.4 72 36" {
		t.Errorf("widths %s", s)
	}
	for _, text := range []string{svg, p.File()} {
		for d := xml.NewDecoder(strings.NewReader(text)); ; {
			if _, err := d.Token(); errors.Is(err, io.EOF) {
				break
			} else if err != nil {
				t.Fatal(err)
			}
		}
	}
}

func TestBackoffIsDotted(t *testing.T) {
	s := &Stretch{From: 100 * ms, To: 200 * ms}
	r := New(s)
	r.Start(0)
	attempt := func(c txnproto.ClientID, request txnproto.RequestID, begin, end event.Time, outcome txnproto.Outcome) {
		r.AttemptEnded(&client.AttemptRecord{
			Txn: txnproto.TxnID(begin), Request: request, Client: c, Begin: begin, End: end, Outcome: outcome, Reason: txnproto.Validation,
		})
	}
	attempt(0, 1, 10*ms, 20*ms, txnproto.Aborted) // backs off until 110 ms
	attempt(0, 1, 110*ms, 120*ms, txnproto.Committed)
	attempt(0, 2, 140*ms, 150*ms, txnproto.Aborted) // follows think time, and backs off beyond the end
	attempt(1, 3, 30*ms, 40*ms, txnproto.Aborted)   // backs off throughout
	attempt(2, 4, 130*ms, 135*ms, txnproto.Aborted) // is given up
	r.RequestEnded(&client.RequestRecord{Request: 4, Client: 2})

	p := Clients{From: s.From, To: s.To, Runs: []Lines{{Clients: 3, Attempts: s.Attempts, backoffs: s.allBackoffs()}}}
	if svg, want := p.SVG(), `dotted" d="M0 27L72 27M360 27L720 27M0 33L720 33"`; !strings.Contains(svg, want) {
		t.Errorf("%s is missing in %s", want, svg)
	}
	if !strings.Contains(p.File(), ">backoff</text>") {
		t.Error("the legend lacks backoff")
	}
}

func TestShort(t *testing.T) {
	for ns, want := range map[event.Time]string{
		0: "0", 5: "5 ns", 99: "99 ns", 994: "990 ns", 1234: "1.2 µs", 99_600: "100 µs", ms: "1.0 ms", 12_600_000: "13 ms", 999_999_999: "1.0 s", 61e9: "61 s",
	} {
		if got := strings.ReplaceAll(short(ns.Sub(0)), noBreak, " "); got != want {
			t.Errorf("%s ns are %q, want %q", strconv.FormatInt(int64(ns), 10), got, want)
		}
	}
}
