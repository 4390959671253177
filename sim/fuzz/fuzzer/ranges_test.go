package fuzzer

import (
	"slices"
	"testing"
	"time"

	"interleave/txnproto"
)

func TestParamsOfExtensionsAreDrawn(t *testing.T) {
	for _, c := range []struct {
		param txnproto.Param
		want  []string
	}{
		// Built-ins have these names, with rules of their own.
		{txnproto.Param{Name: "plan", Kind: txnproto.ParamBool}, []string{"true", "false"}},
		{txnproto.Param{Name: "conflict", Kind: txnproto.ParamChoice, Choices: []string{"wait", "die"}}, []string{"wait", "die"}},
		{txnproto.Param{Name: "detect", Kind: txnproto.ParamChoice, Choices: []string{"wait", "off"}}, protocolRules["detect"].values},

		{txnproto.Param{Name: "spin", Kind: txnproto.ParamDuration, Default: "8µs", Max: float64(time.Millisecond)}, []string{"0s", "2µs", "32µs", "0s", "1ms"}},
		{txnproto.Param{Name: "pause", Kind: txnproto.ParamString, Dist: true, Default: "4ms"}, []string{"0s", "1ms", "16ms", "exp:16ms"}},
	} {
		if got := ruleOfParam(c.param, protocolRules).values; !slices.Equal(got, c.want) {
			t.Errorf("%s is drawn from %q, want %q", c.param.Name, got, c.want)
		}
	}
}
