package cli

import (
	"slices"
	"strings"
	"testing"
)

func TestModesRefuseTheirConflicts(t *testing.T) {
	flags := strings.Fields(`print-link print-spec fixes until=p99>1s follow=worst svg=false trace=t.json part=1/2 html=r.html figures=f
		metric=p99 require=p99<1s why x=clients panels=protocol relative-to=2pl y-scale=log out=o wall details jobs=2`)
	const ranking = " metric require why x panels relative-to y-scale"
	for mode, refused := range map[string]string{
		"jobs=1":       "",
		"print-spec":   "print-link",
		"print-link":   "print-spec fixes until follow part" + ranking,
		"fixes":        "print-link until follow svg trace part" + ranking,
		"until=p99>1s": "print-link fixes follow svg trace" + ranking,
		"follow=7":     "print-link fixes until html figures trace" + ranking,
		"fixes=false":  "",
		"print-link=":  "",
	} {
		for _, flag := range flags {
			c := newRunCommand(&environment{})
			if err := c.ParseFlags([]string{"--" + mode, "--" + flag}); err != nil {
				t.Fatal(err)
			}
			name, _, _ := strings.Cut(flag, "=")
			err := new(runCommand).chooseMode(c).checkFlags(c)
			if want := slices.Contains(strings.Fields(refused), name); want != (err != nil) || want && !strings.Contains(err.Error(), name) {
				t.Errorf("--%s --%s: error %v, want a refusal: %t", mode, flag, err, want)
			}
		}
	}
}
