package pool

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/protofile"
	"interleave/internal/base/shell"
	"interleave/internal/base/userbug"
	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
)

// Mode says what executes the replication of a job. The result's metrics and digests do not depend on it.
type Mode string

// The modes. A run without an exact model (see sim.HasExactModel) always executes as specified.
const (
	AsSpecified Mode = ""
	OnModel     Mode = "model" // the quorum model stands in for hashicorp/raft
	OnBoth      Mode = "both"  // a difference between the two gives the verdict model-differs
)

const (
	// maxLibraryRuns is the size of the largest sweep that hashicorp/raft executes entirely.
	maxLibraryRuns = 8
	// replayEvery is one in how many of the model's runs is replayed on the library.
	replayEvery = 25
)

// Chooser gives the mode of each run of a command.
type Chooser interface{ Of(*spec.Run) Mode }

// SearchModes is the Chooser of a command that decides on its runs as it goes. The model executes them. The first
// run is replayed, and so is a sample of the others that a hash of each run selects. Two SearchModes that begin with
// the same run therefore agree on every run, as the parts of a search must. The zero value is ready to use.
type SearchModes struct {
	Every int    // one in so many runs is replayed; 0 means as often as in a sweep
	first string // the identity of the first run that suits the model
}

// Of returns the mode of a run.
func (m *SearchModes) Of(r *spec.Run) Mode {
	if !suitsModel(r) {
		return AsSpecified
	}
	id := r.Identity()
	m.first = cmp.Or(m.first, id)
	hash := sha256.Sum256([]byte(id))
	if id == m.first || binary.BigEndian.Uint64(hash[:])%uint64(cmp.Or(m.Every, replayEvery)) == 0 {
		return OnBoth
	}
	return OnModel
}

func suitsModel(r *spec.Run) bool { return r.Replication == "raft" && sim.HasExactModel(r) }

// Modes holds the mode of each run of a sweep, by its command.
type Modes map[string]Mode

// ChooseModes lets the model execute the Raft runs of a large sweep or of peaks, and samples those to replay. The
// choice depends only on the set of runs, so that all parts of a sweep agree on it.
func ChooseModes(runs []spec.Run) Modes {
	if len(runs) <= maxLibraryRuns && !slices.ContainsFunc(runs, func(r spec.Run) bool { return r.Peak }) {
		return nil
	}
	modes, hashes := Modes{}, map[string][]byte{}
	for i := range runs {
		if r := &runs[i]; suitsModel(r) {
			command := r.Command()
			hash := sha256.Sum256([]byte(command))
			modes[command], hashes[command] = OnModel, hash[:]
		}
	}
	shuffled := slices.SortedFunc(maps.Keys(modes), func(a, b string) int { return bytes.Compare(hashes[a], hashes[b]) })
	for _, command := range shuffled[:(len(shuffled)+replayEvery-1)/replayEvery] {
		modes[command] = OnBoth
	}
	return modes
}

// Of returns the mode of a run of the sweep.
func (m Modes) Of(r *spec.Run) Mode {
	if len(m) == 0 {
		return AsSpecified
	}
	return m[r.Command()]
}

// execute runs s in the given mode. The outputs of opt come from the execution that s specifies.
func (e Engine) execute(ctx context.Context, s spec.Run, opt sim.Options, mode Mode) (*reports.Result, error) {
	opt.RaftModel = mode == OnModel
	r, err := e(ctx, s, opt)
	if err != nil || mode != OnBoth || !sim.HasExactModel(&s) {
		return r, err
	}
	other := s.Clone()
	other.Replication, other.History = "raft", "" // value: the model is compared with the library
	replayed, err := e(ctx, other, sim.Options{RaftModel: s.Replication == "raft"})
	if err != nil {
		return replayed, err
	}
	for _, each := range []*reports.Result{r, replayed} {
		if each.Verdict == result.VerdictReplicasDiffer { // The model has no replicas, so this is no fault of it.
			r.Verdict, r.Why = each.Verdict, each.Why
			return r, nil
		}
	}
	field, err := firstDifference(r, replayed)
	if field != "" && len(s.Policies().Extensions(s.Get)) > 0 {
		// The user's code is the likelier cause, which is proved if either execution does not repeat.
		if err := e.checkRepeats(ctx, s, sim.Options{RaftModel: opt.RaftModel}, r); err != nil {
			return nil, err
		}
		if err := e.checkRepeats(ctx, other, sim.Options{RaftModel: s.Replication == "raft"}, replayed); err != nil {
			return nil, err
		}
	}
	if field != "" {
		r.Verdict = result.VerdictModelDiffers
		r.SetWhy(message.Sprintf("the quorum model and hashicorp/raft differ in %s; %v, and report this bug: %s",
			field, message.Use("replication", "raft"), shell.Requote(s.CommandStating("simulate verify"))))
	}
	return r, err
}

// repetitions is how often checkRepeats executes a run. Two executions of a short run can agree by chance.
const repetitions = 2

// checkRepeats returns an error if an execution of s, which uses an extension, differs from the earlier one.
func (e Engine) checkRepeats(ctx context.Context, s spec.Run, opt sim.Options, earlier *reports.Result) error {
	s.DataDir, s.History = "", ""
	for range repetitions {
		again, err := e(ctx, s, opt)
		if err != nil {
			return err
		}
		if field, err := firstDifference(earlier, again); err != nil || field != "" {
			return cmp.Or(err, nondeterminism(&s))
		}
	}
	return nil
}

// nondeterminism returns the error for a run that uses an extension, and has given different results.
func nondeterminism(s *spec.Run) error {
	var suspects []string
	advice := "" // simulate test has no suite for policies
	for _, e := range s.Policies().Extensions(s.Get) {
		suspects = append(suspects, protofile.GivenPaths(e.Name))
		if !e.Kind.IsPolicy() {
			advice = "\nFor the first call that differs, run simulate test " + shell.Portable(protofile.GivenPaths(s.Protocol))
		}
	}
	return userbug.Nondeterministic(strings.Join(suspects, " or ") + " is not deterministic: the same run gave different results." + advice)
}

// firstDifference names a JSON field in which two results of a run differ, or returns "". It prefers the digest.
func firstDifference(a, b *reports.Result) (string, error) {
	if a.Digest != b.Digest {
		return "digest", nil
	}
	x, errX := comparableFields(*a)
	y, errY := comparableFields(*b)
	if err := cmp.Or(errX, errY); err != nil {
		return "", err
	}
	for _, field := range slices.Sorted(maps.Keys(x)) {
		if !bytes.Equal(x[field], y[field]) {
			return field, nil
		}
		delete(y, field)
	}
	return cmp.Or(slices.Sorted(maps.Keys(y))...), nil
}

// comparableFields returns the JSON fields of r without those that say what executed it.
func comparableFields(r reports.Result) (fields map[string]json.RawMessage, err error) {
	r.Spec, r.Record, r.Command = nil, nil, ""
	r.RaftModel, r.Wall = false, nil
	r.Checks = slices.DeleteFunc(slices.Clone(r.Checks), func(c result.Check) bool { return c.Name == result.ReplicasCheck })
	text, err := json.Marshal(&r)
	if err == nil {
		err = json.Unmarshal(text, &fields)
	}
	return fields, err
}
