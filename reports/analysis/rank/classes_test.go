package rank

import (
	"testing"

	"interleave/reports/result"
)

func TestSweptClasses(t *testing.T) {
	swept := func(first, second string) []string {
		classes := func(r *result.Result) { r.Classes = []result.Class{{Name: "short"}, {Name: "long"}} }
		return compare(run("a "+first, 10, classes), run("a "+second, 10, classes)).SweptClasses()
	}
	want(t, "[long]", swept("priority=none", "priority=long=1"))
	want(t, "[long]", swept("priority=short=1,long=2", "priority=short=1,long=0"))
	want(t, "[short long]", swept("priority=short=1", "priority=long=1"))
	want(t, "[short]", swept("deadline=short=1s", "deadline=short=2s"))
	want(t, "[long]", swept("classes=short:9:ops=2;long:1:ops=30", "classes=short:9:ops=2;long:1:ops=60"))
	want(t, "[]", swept("priority=long=1 ops=1", "priority=long=1 ops=2"))
}
