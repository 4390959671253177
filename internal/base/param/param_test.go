package param

import (
	"errors"
	"math"
	"testing"
)

func TestDescription(t *testing.T) {
	for want, d := range map[string]Param{
		"help":                      {},
		"with mode=fast: help":      {Requires: Condition{Param: "mode", Value: "fast"}},
		"with shards above 1: help": {Requires: Condition{Param: "shards", Value: "1", Above: true}},
	} {
		if d.Help = "help"; d.Description() != want {
			t.Errorf("got %q, want %q", d.Description(), want)
		}
	}
}

func TestValues(t *testing.T) {
	fraction := Param{Kind: Float, Max: 1, MinOpen: true}
	for _, c := range []struct {
		d                    Param
		text, canonical, err string
	}{
		{Param{Kind: Int}, "10k", "10000", ""},
		{Param{Kind: Int, Min: 1, Max: 64}, "1k", "1k", `"1k": want an integer from 1 to 64`},
		{Param{Kind: Int, Min: 1, Max: 64}, "65", "65", "65: want an integer from 1 to 64"},
		{Param{Kind: Unsigned}, "18_446_744_073_709_551_615", "18446744073709551615", ""},
		{Param{Kind: Unsigned}, "-1", "-1", `"-1": want an integer`},
		{fraction, "50%", "0.5", ""},
		{fraction, "1", "1", ""},
		{fraction, "0", "0", "0: want a number in (0, 1]"},
		{fraction, "NaN", "NaN", "NaN: want a number in (0, 1]"},
		{Param{Kind: Bool}, "On", "true", ""},
		{Param{Kind: Bool}, "maybe", "maybe", `"maybe": want true or false`},
		{Param{Kind: Duration}, "1000 us", "1ms", ""},
		{Param{Kind: Duration}, "-1s", "-1s", "-1s: want a duration from 0s to 1000h"},
		{Param{Kind: Choice, Choices: []string{"a-b", "c"}}, "A_B", "a-b", ""},
		{Param{Kind: Choice, Choices: []string{"a-b", "c"}}, "d", "d", `"d" is not one of a-b, c`},
		{Param{Kind: String}, "", "", `"": want text`},
	} {
		message := ""
		if _, err := Accept(c.d, c.text); err != nil {
			message = err.Error()
		}
		if got := c.d.Canonical(c.text); got != c.canonical || message != c.err {
			t.Errorf("%q: got %q and the error %q, want %q and %q", c.text, got, message, c.canonical, c.err)
		}
	}
}

func TestIntervalErrorNamesTheParameter(t *testing.T) {
	err := Interval{Max: math.Inf(1), MaxOpen: true}.Check("theta", math.Inf(1))
	if e, ok := errors.AsType[*Error](err); !ok || e.Param != "theta" || e.Error() != "theta is +Inf: want a number in [0, unbounded)" {
		t.Errorf("got %#v", err)
	}
}
