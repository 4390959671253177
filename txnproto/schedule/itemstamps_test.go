package schedule

import (
	"strings"
	"testing"
)

func TestInitialTimestampSyntax(t *testing.T) {
	const want = "TS(T3)=3 TS(T12)=12 RTS(v)=14 WTS(v)=6 r3(v) w12(v)"
	cases := map[string]string{
		"RTS(x)=WTS(x)=5 TS(T1)=9 r1(x)":       "TS(T1)=9 RTS(x)=5 WTS(x)=5 r1(x)",
		"RTS=0 WTS(y)=2 r4(x) w4(y)":           "TS(T4)=4 RTS(y)=0 WTS(y)=2 r4(x) w4(y)",
		"RTM(x)=0 WTM(x)=0 r8(x) w6(x)":        "TS(T6)=6 TS(T8)=8 r8(x) w6(x)",
		"x=1 WTS(x)=2 w4(x=x+1)":               "TS(T4)=4 RTS(x)=0 WTS(x)=2 init x=1; w4(x=x+1)",
		"RTS(x₁)=3 RTS(x₁)=3\nr₄(x₁) c₄":       "TS(T4)=4 RTS(x1)=3 WTS(x1)=0 r4(x1) c4",
		"WTS(x)=3\nT4    T2\nr(x)\n      w(x)": "TS(T2)=2 TS(T4)=4 RTS(x)=0 WTS(x)=3 r4(x) w2(x)",
	}
	for _, d := range []string{
		"RTM(v)=14 WTM(v)=6", "rts(v) = 14, wts(v) = 6;", "Initially R-timestamp(v)=14 and W-timestamp(v)=6.", "RT=14 WT=6",
		"read_TS(v)=14\r\nwrite_TS(v)=6", "RTS_v=14 WTSv=6", "TSw[v]: 6 TSr[v]: 14", "RTM(v)=14 WTM(v)=6 TS(Ti)=i",
	} {
		cases[d+"\nr3(v) w12(v)"] = want
	}
	wantParsed(t, cases)
	wantRefused(t, map[string]string{
		"RT=5 r1(x) w2(y)":              "names no item",
		"RTS(x)=5 TS(T1)=7 r1(x) w2(x)": "no timestamp for T2",
		"R_x=5 r1(x)":                   "a value or a timestamp",
	})
}

func TestInitialTimestampsClassified(t *testing.T) {
	s, err := Parse("RTM(v)=14 WTM(v)=6 r3(v) w12(v) w20(v)")
	if err != nil {
		t.Fatal(err)
	}
	f := Classify(s, Options{}).Finding(TimestampOrdering)
	for _, want := range []string{"TS(T3)=3 < WTS(v)=6, its initial value", "TS(T12)=12 < RTS(v)=14, its initial value", "RTS(v)=14 WTS(v)=20"} {
		if f.Holds != No || !strings.Contains(f.Because, want) {
			t.Errorf("%v: %s; want no, and %q", f.Holds, f.Because, want)
		}
	}
}

// An initial timestamp of 0 is a declaration like any other.
func TestZeroInitialTimestamps(t *testing.T) {
	const byNumber = "TS(T6)=6 TS(T8)=8 w8(x) r6(x)"
	for text, want := range map[string]string{
		"RTS(x)=0 WTS(x)=0; w(x,8) r(x,6)":                   byNumber,
		"RTM=0 WTM=0 write(x,8) read(x,6)":                   byNumber,
		"RTS(x)=WTS(x)=0 w8(x) r6(x)":                        byNumber,
		"RT(x)=0, WT(x)=0, C(x)=true; w(x,8) r(x,6)":         byNumber,
		"rts(x)=0, wts(x)=0, wts-c(x)=0 w8(x) r6(x)":         byNumber,
		"rts(x)=wts(x)=wts-c(x)=0, cb(x)=true w(x,8) r(x,6)": byNumber,
		"WTS_c(x)=4 WTS(x)=4 CB(x)=cb(y)=1 w8(x)":            "TS(T8)=8 RTS(x)=0 WTS(x)=4 w8(x)",
		"cb(A)=true r1(A)":                                   "r1(A)",
		"cb(A)=true; U: write(A); T: read(A)":                "w2(A) r1(A)",
		"WTS_c=4 w8(c)":                                      "TS(T8)=8 RTS(c)=0 WTS(c)=4 w8(c)",
		"RT(x)=0 C(x)=1 st2; st1; w1(x)":                     "b2 b1 w1(x)",
		"WTS(x)=0 TS(T8) < TS(T6) w8(x) r6(x)":               "TS(T6)=2 TS(T8)=1 w8(x) r6(x)",
		"RTS(x)=0 WTS(x)=0; U: write(x); T: read(x)":         "w2(x) r1(x)",
		"RTS(x)=0 r1(x) w0(x)":                               "r1(x) w0(x)",
		"RTS(x)=0 TS(T1)=7 TS(T2)=3 w1(x,8) w2(x, 0)":        "TS(T1)=7 TS(T2)=3 w1(x=8) w2(x=0)",
	} {
		if s, _, _, err := ParseExercise(text); err != nil || s.String() != want {
			t.Errorf("%s: %v, %v; want %s", text, s, err, want)
		}
	}
	wantRefused(t, map[string]string{
		"RTS(x)=0 RTS(x)=5 r1(x)":   "two such timestamps, 0 and 5",
		"WTS(x)=5 WTS(x)=0 r1(x)":   "two such timestamps, 5 and 0",
		"cb(x)=false r1(x)":         "commit bit must be true",
		"wts(x)=5 wts-c(x)=3 r7(x)": "WTS-c(x)=3, the timestamp of the last committed write, must equal WTS(x)=5",
		"wts-c(x)=1 r7(x)":          "must equal WTS(x)=0",
		"C(x)=false r1(x)":          "commit bit must be true",
	})
}
