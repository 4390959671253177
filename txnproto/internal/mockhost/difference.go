package mockhost

import "fmt"

// Difference describes the first call in which two runs of the same programs differ, or returns "".
func Difference(a, b *Driver) string {
	for i := range max(len(a.callLog), len(b.callLog)) {
		if i >= min(len(a.callLog), len(b.callLog)) || a.callLog[i] != b.callLog[i] {
			return fmt.Sprintf("two identical runs differ after %d calls:\n  first:  %s\n  second: %s", i, a.callAt(i), b.callAt(i))
		}
	}
	return ""
}

func (d *Driver) callAt(i int) string {
	if i >= len(d.callLog) {
		return "no further call"
	}
	return d.describeCall(&d.callLog[i])
}
