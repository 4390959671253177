package calltrace

import (
	"time"

	"interleave/txnproto"
)

// Replay is the execution of a schedule, as simulate schedule and the web UI show it.
type Replay struct {
	Protocol  string   `json:"protocol"`
	Isolation string   `json:"isolation"`
	Steps     []Step   `json:"steps"`
	Skipped   []string `json:"skipped,omitempty"` // the steps that were impossible at their place
	Failure   string   `json:"failure,omitempty"`

	Shards int      `json:"-"`
	Cause  []string `json:"-"` // the paragraphs of Failure, if the calls were recorded
	Omits  bool     `json:"-"` // The later calls were not recorded.
}

// Step is one step of a Replay.
type Step struct {
	Step   string        `json:"step"`
	Calls  []string      `json:"calls,omitempty"`
	Waited time.Duration `json:"waited_ns,omitempty"` // the virtual time that passes before its calls

	Txn     txnproto.TxnID `json:"-"` // 0 if it concerns none
	Meaning string         `json:"-"` // a sentence
	IsEvent bool           `json:"-"` // Its calls alone would not show what has happened.
	Trace   []*Call        `json:"-"` // those of a protocol in a file, if they were recorded
}
