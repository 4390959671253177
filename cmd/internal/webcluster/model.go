package webcluster

import "time"

// A View is everything that the page shows of one run. Its times count from the start of the clients, as those of a
// fault plan do. Each list that has times is in their order.
type View struct {
	Link    string `json:"link"` // with the digest of the run, and without the cursor
	Command string `json:"command"`
	// Warnings say that the run differs from that of the link's digest, or that it failed a check.
	Warnings []string `json:"warnings"`
	Setup    Setup    `json:"setup"`

	Question string   `json:"question"`
	Answer   []Phrase `json:"answer"`
	WhatIf   *Offer   `json:"whatIf,omitempty"`

	Duration time.Duration `json:"duration"`
	Cursor   time.Duration `json:"cursor"` // where it begins
	Commits  Commits       `json:"commits"`
	Shards   []Shard       `json:"shards"`
	Faults   []Fault       `json:"faults"` // in the order of the plan
	Nodes    []Node        `json:"nodes"`
	Entries  []Entry       `json:"entries"` // see ReplicaState.Tail

	Transactions []Transaction `json:"transactions"`
	Story        Story         `json:"story"`
}

// Setup has the values of the view's controls.
type Setup struct {
	Scenario string `json:"scenario"` // "" if the faults are the user's own
	Protocol string `json:"protocol"`
	Commit   string `json:"commit"`
	Nodes    int    `json:"nodes"`
	Replicas int    `json:"replicas"`
}

// A Phrase is a part of a sentence.
type Phrase struct {
	Text string `json:"text"`
	Tone Tone   `json:"tone,omitempty"`
	Txn  uint64 `json:"txn,omitempty"` // the transaction that a click on it follows
}

// A Tone is the emphasis of a text, and the name of its CSS class.
type Tone string

const (
	good  Tone = "good"
	bad   Tone = "bad"
	waits Tone = "waits"
)

// An Offer is an edit that the view suggests.
type Offer struct {
	Text string `json:"text"`
	Edit Edit   `json:"edit"`
}

// A Span is a period of the run.
type Span struct {
	From time.Duration `json:"from"`
	To   time.Duration `json:"to"`
}

func (s Span) contains(t time.Duration) bool { return s.From <= t && t < s.To }
func (s Span) overlaps(o Span) bool          { return s.From <= o.To && o.From < s.To }
func (s Span) length() time.Duration         { return s.To - s.From }

// Commits is the throughput over time, in intervals of equal length that cover the run.
type Commits struct {
	Rates []float64 `json:"rates"` // per second
	Scale string    `json:"scale"` // from 0 to the highest rate
}

// A Shard has the periods in which its leaders serve. Those of a deposed leader and its successor can overlap.
type Shard struct {
	Name    string   `json:"name"`
	Leaders []Leader `json:"leaders"`
}

// A Leader is a period in which a node leads a shard.
type Leader struct {
	Span
	Node string `json:"node"`
}

// A Fault is one fault of the plan.
type Fault struct {
	Span
	Kind  string `json:"kind"`
	Nodes []int  `json:"nodes"` // those whose cards show it
	Text  string `json:"text"`  // "n1 is down for 2 s"
	State string `json:"state"` // "crashed"
	End   string `json:"end"`   // the button that ends it: "Restart now"
}

// A Node has the history of one card.
type Node struct {
	Name     string    `json:"name"`
	Replicas []Replica `json:"replicas"`
	Statuses []Status  `json:"statuses"`
}

// A Status is the sentence of a node, until its next one.
type Status struct {
	At      time.Duration `json:"at"`
	Phrases []Phrase      `json:"phrases"`
	InDoubt bool          `json:"inDoubt,omitempty"`
}

// A Replica is a shard's copy on one node.
type Replica struct {
	Shard  string         `json:"shard"`
	States []ReplicaState `json:"states"`
}

// A ReplicaState holds until the next one.
type ReplicaState struct {
	At     time.Duration `json:"at"`
	Role   string        `json:"role"`
	Term   uint64        `json:"term"`
	Commit uint64        `json:"commit"` // the last entry that the replica knows to be committed
	Last   uint64        `json:"last"`   // the index at which its log ends
	Tail   []int         `json:"tail"`   // the last entries of its log, as positions in View.Entries
}

// An Entry is an entry of a shard's log.
type Entry struct {
	Index uint64 `json:"index"`
	Term  uint64 `json:"term"`
	Text  string `json:"text"` // "commit T74"
	Txn   uint64 `json:"txn"`
}

// A Transaction is one that the user can follow.
type Transaction struct {
	Txn    uint64 `json:"txn"`
	Text   string `json:"text"`             // what it does
	Remark string `json:"remark,omitempty"` // "aborted" or "unfinished"
	// Affected is set if a fault struck one of its shards while it ran.
	Affected bool `json:"affected"`
}

// A Story is the sequence chart of one transaction. It has no steps if no transaction has run.
type Story struct {
	Txn   uint64 `json:"txn"`
	Title string `json:"title"`
	// Latency is that of a typical message of the run, which is the unit of the time axis.
	Latency time.Duration `json:"latency"`
	Lanes   []Lane        `json:"lanes"`
	Bars    []Bar         `json:"bars"`
	Steps   []Step        `json:"steps"`
}

// A Lane is a client or a replica.
type Lane struct {
	Name      string `json:"name"`
	Role      string `json:"role"`
	FirstRole string `json:"firstRole,omitempty"` // a replica's role when the story begins
	Leads     []Span `json:"leads"`
	Faulty    []Span `json:"faulty"`
}

// A Bar is a period in which a lane is in doubt, or waits.
type Bar struct {
	Span
	Lane    int    `json:"lane"`
	InDoubt bool   `json:"inDoubt"`
	Label   string `json:"label"`
}

// A Step is one event of a story. A fault that is added at its time comes just after the event.
type Step struct {
	At     time.Duration `json:"at"`
	Title  string        `json:"title"` // a sentence that says what happens
	Text   string        `json:"text"`  // what that means
	Label  string        `json:"label"` // for its first mark or else its first arrow
	Tone   Tone          `json:"tone,omitempty"`
	Arrows []Arrow       `json:"arrows"`
	Marks  []Mark        `json:"marks"`
}

// An Arrow is a message between two lanes.
type Arrow struct {
	Span
	Sender   int  `json:"sender"`
	Receiver int  `json:"receiver"`
	Lost     bool `json:"lost,omitempty"`
}

// A Mark is an event on one lane.
type Mark struct {
	At    time.Duration `json:"at"`
	Lane  int           `json:"lane"`
	Shape Shape         `json:"shape"`
}

// A Shape is the symbol of a mark, and the name of its CSS class.
type Shape string

const (
	written   Shape = "written"   // a log entry
	committed Shape = "committed" // a log entry that a majority has
	cross     Shape = "cross"     // a fault or a loss
	ring      Shape = "ring"      // a change of role
	dot       Shape = "dot"       // an outcome
)
