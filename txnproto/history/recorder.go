package history

import (
	"errors"
	"fmt"
)

// DefaultWindowBytes is the default of Options.WindowBytes if Options.Online is nil. A recording of this size
// holds about 2.5 million transactions of ten operations.
//
// A simulation sets Options.Online unless it writes a history file, so it usually buffers far less than
// DefaultWindowBytes. By default, it switches to the online check at 4 MiB, or about 40,000 such transactions.
// Under very high concurrency the switch is postponed, but at most until the recording reaches DefaultWindowBytes.
const DefaultWindowBytes = 256 << 20

// Recorder is a Sink that keeps a history in memory and checks it. It is not safe for concurrent
// use. Recording allocates only when it needs a new chunk.
//
// When the recording reaches Options.WindowBytes, the online check takes over if Options.Online is set.
// Otherwise the recording is checked and its older half is discarded. A longer history is thus checked in
// windows that overlap by about half, and Result.Exact is false.
type Recorder struct {
	opt           Options
	defaultWindow bool // the caller did not set Options.WindowBytes

	// Records are appended to Recorder.recording until the online check starts. From then on, Recorder.online is
	// not nil and receives them instead.
	recording recording
	sliding   slidingWindows
	online    *onlineChecker
	// findings holds the anomalies found so far, in the parts of the history that have already been checked.
	findings findings

	unfinished bool           // MarkUnfinished was called
	commits    int            // the number of commits in the whole history
	ownLevels  [numLevels]int // ownLevels[l] is the number of commits whose Commit.Level is l
}

var _ Sink = (*Recorder)(nil)

// NewRecorder returns an empty recorder. It takes the options of the check, because checking may
// begin before the run ends. Limits that are zero take their defaults.
func NewRecorder(opt Options) *Recorder {
	r := &Recorder{opt: opt, defaultWindow: opt.WindowBytes <= 0}
	r.opt.setDefaults()
	r.recording = newRecording(r.opt.WindowBytes)
	r.findings = newFindings(&r.opt)
	return r
}

// Commit records that an attempt committed, with what it read. The record and its
// slices may be reused after the call.
//
// It panics when Writes is below WritesUnknown.
func (r *Recorder) Commit(c *Commit) {
	if c.Writes < WritesUnknown {
		panic(fmt.Sprintf("history: %v commits with %d writes", c.Txn, c.Writes))
	}
	r.commits++
	if c.Level != NoLevel {
		r.ownLevels[c.Level]++
	}
	if r.useOnline() {
		r.online.Commit(c)
		return
	}
	r.reserve(maxCommitBytes(c))
	r.recording.addCommit(c)
}

// Abort records that an attempt aborted. It is needed only for attempts that had
// installed versions others could read.
func (r *Recorder) Abort(txn TxnID) {
	if r.useOnline() {
		r.online.Abort(txn)
		return
	}
	r.reserve(maxAbortBytes)
	r.recording.addAbort(txn)
}

// Install records that a shard installed versions written by txn, before or after
// the commit or abort record of txn.
//
// It panics when a version is not below 2^63.
func (r *Recorder) Install(txn TxnID, shard ShardID, writes []Write) {
	for i := range writes {
		if w := &writes[i]; w.Version >= 1<<63 {
			panic(fmt.Sprintf("history: %v installs key %d at version %d, which is not below 2^63", txn, w.Key, w.Version))
		}
	}
	if r.useOnline() {
		r.online.Install(txn, shard, writes)
		return
	}
	r.reserve(maxInstallBytes(writes))
	r.recording.addInstall(txn, shard, writes)
}

// MarkUnfinished tells the checker that the run stopped while transactions were committing.
// Versions of committed transactions may then be missing, and so may the outcomes of transactions
// whose versions were installed and read. Neither is reported as an anomaly.
func (r *Recorder) MarkUnfinished() { r.unfinished = true }

// reserve makes room in the recording for a record of at most n bytes. If Options.Online is nil and the recording
// has reached Options.WindowBytes, reserve also checks the recording and discards its older half. The size is
// tested only when a new chunk is needed, and not for every record.
func (r *Recorder) reserve(n int) {
	if r.recording.fits(n) {
		return
	}
	if r.opt.Online == nil && r.full() && len(r.recording.chunks) > 1 {
		r.sliding.slide(&r.recording, &r.opt, &r.findings)
	}
	r.recording.addChunk(n)
}

func (r *Recorder) full() bool { return r.recording.bytes >= r.opt.WindowBytes }

// useOnline reports whether the next record goes to the online check. It starts that check if the recording has
// reached Options.WindowBytes, unless shortForConcurrency postpones the start.
func (r *Recorder) useOnline() bool {
	if r.online == nil && r.opt.Online != nil && r.full() && !r.shortForConcurrency() {
		r.startOnline()
	}
	return r.online != nil
}

// shortForConcurrency reports whether the online check should be postponed because the elapsed virtual time is
// only a small multiple of the mean transaction duration. The online check would have to retain much of such a
// history, and it needs ten times as much memory for a record as the recording does. The check is not postponed if
// the caller set Options.WindowBytes, or once the recording has reached DefaultWindowBytes.
func (r *Recorder) shortForConcurrency() bool {
	// The online check is postponed until the elapsed virtual time is at least this multiple of the mean transaction
	// duration. The value is large enough that a usual warm-up and measurement window end before that time.
	const durations = 40
	rec := &r.recording
	return r.defaultWindow && rec.bytes < DefaultWindowBytes &&
		float64(r.commits)*float64(rec.lastEnd) < durations*rec.totalDuration
}

// startOnline replays the recording into an online check, and then frees the recording. If the replay leaves the
// check undecided, startOnline repeats the replay with a larger Online.Retain.
func (r *Recorder) startOnline() {
	for online := *r.opt.Online; r.online == nil || r.Undecided(); online.widen() {
		r.findings = newFindings(&r.opt)
		r.online = newOnlineChecker(&r.opt, online, &r.findings)
		r.online.catchUp(&r.recording)
	}
	r.recording = recording{}
}

// Bytes returns the encoded size of the history held in memory; 0 during an online check.
func (r *Recorder) Bytes() int64 { return r.recording.bytes }

// Commits returns the number of committed attempts recorded.
func (r *Recorder) Commits() int { return r.commits }

// Undecided reports whether the result of Check will be Undecided, whatever is recorded next.
func (r *Recorder) Undecided() bool { return r.online != nil && r.online.undecided != "" }

// Check checks what has been recorded so far. It discards nothing, so recording may continue and
// Check may be called again.
func (r *Recorder) Check() *Result {
	f := r.findings.clone()
	if r.online != nil {
		r.online.checkRetained(&f, r.unfinished)
	} else {
		checkBatch(&r.recording, &r.opt, scope{partial: r.sliding.checked > 0, unfinished: r.unfinished}, &f)
	}
	res := f.result()
	res.Transactions = r.commits
	if !r.opt.OneLevel {
		res.setPromises(r.ownLevels, f.brokenPromises)
	}
	res.Undecided = r.Undecided()
	res.Exact = r.sliding.checked == 0 && !res.Undecided
	res.Windows = r.sliding.checked + 1
	if res.Undecided {
		res.addNote(fmt.Sprintf("the check stopped after %d transactions: %s", r.online.commits, r.online.undecided))
	}
	if r.sliding.checked > 0 {
		res.addNote(r.sliding.caveat(&r.recording))
	}
	return res
}

// ErrReleased is returned by Replay when the older part of the history has been checked and
// discarded.
var ErrReleased = errors.New("history: earlier windows have been checked and released")

// Replay passes every record to sink in order. It returns ErrReleased when part of the history
// has been discarded.
func (r *Recorder) Replay(sink Sink) error {
	if r.online != nil || r.sliding.checked > 0 {
		return ErrReleased
	}
	r.recording.replay(sink)
	if r.unfinished {
		sink.MarkUnfinished()
	}
	return nil
}
