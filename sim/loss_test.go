package sim_test

import (
	"strings"
	"testing"

	"interleave/reports/finding"
	"interleave/reports/result/note"
)

func TestRaftAndItsModelRecoverAlike(t *testing.T) {
	for _, settings := range []string{
		"protocol=2pl loss=0.05",
		"protocol=occ loss=0.2 network=five-regions machines=5 read-path=read-index retransmit-timeout=20ms",
		"protocol=slog loss=0.05 regions=three-zones full-replication=sync",
	} {
		runs := specOf(t, strings.Fields("distribution=uniform replication=raft,quorum clients=6 warmup=0s requests=100 "+settings)...)
		library, model := runOne(t, runs[0]), runOne(t, runs[1])
		mustBeOK(t, library)
		if library.Digest != model.Digest {
			t.Errorf("%s: digest %s under raft, and %s under quorum", settings, library.Digest, model.Digest)
		}
	}
}

// A request that has reached its limit of attempts leaves its node at once. Its aborts must still follow its
// operations, one of which may be lost. Otherwise that operation takes a lock that is never released.
func TestAbortDoesNotOvertakeALostOperation(t *testing.T) {
	mustBeOK(t, runOne(t, specOf(t, strings.Fields("protocol=2pl-nowait distribution=uniform keys=30 clients=8 logic=node pipeline=true "+
		"max-attempts=1 replication=none network=exp:2ms loss=0.1 warmup=0s requests=1000")...)[0]))
}

func TestLossNotesCongestionControl(t *testing.T) {
	for settings, want := range map[string]bool{
		"loss=0.01":                     true,
		"loss=0.01 version=0.5.0":       true,
		"fault=loss=0.01:all@10ms+10ms": true,
		"fault=delay=1ms:all@10ms+10ms": false,
	} {
		if _, got := note.Find(runSettings(t, "duration=50ms "+settings).NoteDetails, finding.NoCongestionControl); got != want {
			t.Errorf("%s: noted %v, want %v", settings, got, want)
		}
	}
}

// These digests are those of release 0.5.0.
func TestEarlierVersionKeepsRecoveryAndPlacement(t *testing.T) {
	for settings, want := range map[string]string{
		"protocol=2pl loss=0.05": "b4885ab47c3a4f854a2f1b4d6266f857ac4061e910c76e65da27bc3b54737ab5",
		"protocol=foundationdb network=five-regions machines=7 leaders=london": "ed160dda575180187a0af022f1048a36e9077287af9a9c958fefabbcd29cbf3b",
	} {
		r := runOne(t, specOf(t, strings.Fields("version=0.5.0 distribution=uniform replication=quorum clients=4 warmup=0s requests=50 "+settings)...)[0])
		if r.Digest != want {
			t.Errorf("%s: digest %s, want %s", settings, r.Digest, want)
		}
	}
}
