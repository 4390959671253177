//go:build long

package sim_test

import "testing"

func TestHarmlessFaultUnderOverload(t *testing.T) {
	checkHarmless(t, "protocol=calvin cpus=1 clients=3000 duration=1500ms warmup=700ms", "1400ms", 0.01)
	checkHarmless(t, "protocol=calvin,tidb,foundationdb,2pl cpu-message=20ms duration=20s", "19s", 0.01)
}
