package testbed

import (
	"slices"
	"strings"
	"testing"
)

func TestSettingsThatAreNotUnderstoodAreNamedFirst(t *testing.T) {
	withElements := func(xml string) string { return edit(tpccXML, "<terminals>", xml+"<terminals>") }
	for i, c := range []struct{ text, want string }{
		{tpccXML, ""},
		{withElements("<hotspotNumber>20</hotspotNumber><hotspotPercentage>0.8</hotspotPercentage>"), "<hotspotNumber>, <hotspotPercentage>"},
		{withElements("<batchsize>1</batchsize><loaderThreads>2</loaderThreads>"), ""},
		{withElements("<skewFactor>0.5</skewFactor><warmup>1</warmup>"), "<skewFactor>, <warmup>"}, // of YCSB, and of a phase
		{withElements(`<terminals bench="tpcc">2</terminals><zipf bench="ycsb">1</zipf>`), ""},
		{edit(tpccXML, "</name>", "</name><priority>1</priority>"), "<priority>"},
		{edit(tpccXML, "<work>", `<work arrival="poisson" burst="9">`), "<work burst>"},
		{edit(tpccXML, "</works>", "<work><rate>disabled</rate><time>1</time></work></works>"), ""},
		{dbx1000Header, ""},
		{denevaHeader, ""},
		{edit(tpccXML, "sslMode=DISABLED", "options=-c%20synchronous_commit=off"), "the options in <url>"},
		{define(dbx1000Header, "INDEX_STRUCT IDX_HASH", "ENABLE_LATCH false", "PART_CNT 1", "TS_ALLOC TS_CLOCK"), ""},
		{define(dbx1000Header, "INDEX_STRUCT IDX_BTREE", "ENABLE_LATCH true", "PART_CNT 4"), "ENABLE_LATCH, INDEX_STRUCT, PART_CNT"},
		{define(denevaHeader, "SEND_THREAD_CNT 1", "DEBUG_DISTR true", "MIN_TS_INTVL 10 * 1000000UL"), "DEBUG_DISTR, SEND_THREAD_CNT"},
		{define(dbx1000Header, "_CONFIG_H_", "DEBUG_CC false", "CL_SIZE 64", "ARIA_BATCH_SIZE 8", `VALIDATION_LOCK "no-wait"`), ""},
		{define(dbx1000Header, `VALIDATION_LOCK "waiting"`, "INSERT_ENABLED true"), "INSERT_ENABLED, VALIDATION_LOCK"},
		{define(dbx1000Header, "EARLY_RELEASE false", "HOT_ROWS 20", "BATCHED"), "HOT_ROWS, BATCHED, EARLY_RELEASE"},
		{define(dbx1000Header, "SILO 9", "OURS 10", "WINDOW 20"), "WINDOW"}, // OURS continues an enumeration
		{define(dbx1000Header, "SKEW_METHOD HOT"), "SKEW_METHOD"},           // only Deneva's is converted
		{define(denevaHeader, "LONG_TXN_RATIO 0.1"), "LONG_TXN_RATIO"},
		{define(dbx1000Header, "ZIPF_THETA2 0.9", "TUP_READ_PERC 0.5"), "TUP_READ_PERC, ZIPF_THETA2"}, // beside ZIPF_THETA, it is no typo
		{dbx1000Header + "static const int hot_rows = 20;\n", "HOT_ROWS"},
	} {
		config, err := read([]byte(c.text), nil)
		if err != nil {
			t.Fatalf("case %d: %v", i, err)
		}
		if _, got, _ := strings.Cut(config.Approximations[0].String(), "may change the result: "); got != c.want {
			t.Errorf("case %d: got %q, want %q", i, got, c.want)
		}
	}
}

func TestEditAffectsConditionsAndDerivedMacros(t *testing.T) {
	file, err := Open("f", []byte(dbx1000Header+"#if THREAD_CNT > 4\n#define SYNTH_TABLE_SIZE 100 * THREAD_CNT\n#endif\n"))
	if err != nil {
		t.Fatal(err)
	}
	edited, err := file.Edit([]Setting{{"THREAD_CNT", "8"}, {"KEY_ORDER", "true"}})
	if err != nil {
		t.Fatal(err)
	}
	for f, want := range map[*File][]Setting{file: {{"keys", "1024"}}, edited: {{"keys", "800"}, {"workload-param.order", "by-key"}}} {
		config, err := f.Convert(nil)
		if err != nil || slices.ContainsFunc(want, func(s Setting) bool { return !slices.Contains(config.Settings, s) }) {
			t.Errorf("got %+v, %v: want %v", config, err, want)
		}
	}
}
