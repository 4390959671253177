package schedule

import (
	"fmt"
	"strings"
	"testing"
)

// TestViewSearchBound: twenty transactions without a view equivalent order are searched
// to the end.
func TestViewSearchBound(t *testing.T) {
	var b strings.Builder
	b.WriteString("r1(x) w2(x) w2(y) r1(y) ")
	for i := 3; i <= MaxViewTxns; i++ {
		fmt.Fprintf(&b, "r%d(z%d) w%d(z%d) ", i, i, i, i)
	}
	s, err := Parse(b.String())
	if err != nil {
		t.Fatal(err)
	}
	if v := Classify(s, Options{}).Finding(ViewSerializable); v.Holds != No {
		t.Errorf("got %v", v)
	}
}
