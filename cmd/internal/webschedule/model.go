package webschedule

import "interleave/cmd/internal/webtext"

// Result is the answer to any kind of input under one protocol.
type Result struct {
	// Written are the verdicts on the input as it is written, whatever a protocol does with it.
	Written []Verdict `json:"written"`
	// Warnings concern the reading of the input, and the choice of the protocol.
	Warnings []string `json:"warnings"`
	// Runs usually has one element. It has several if the textbook's answer differs from the simulator's, or if the
	// input has several tests or interleavings. It is empty for an exercise that gives no order of its steps.
	Runs []Run `json:"runs"`
	// Precedence is the precedence graph of the input as it is written, if it has one.
	Precedence *Graph `json:"precedence,omitempty"`
	// Tables belong to the answer, and Details are shown on request.
	Tables  []Table `json:"tables"`
	Details []Table `json:"details"`
	// Report is what the command prints.
	Report      string `json:"report"`
	Command     string `json:"command"`
	HasDiagrams bool   `json:"hasDiagrams"`

	diagrams []diagram
}

// Run is one execution of the input.
type Run struct {
	// Name tells the run from the others of its result, and Remark says why there are several.
	Name     string    `json:"name"`
	Remark   string    `json:"remark"`
	Verdicts []Verdict `json:"verdicts"`
	Lanes    []Lane    `json:"lanes"`
	Steps    []Step    `json:"steps"`
	// Transcript is set if the operations are too long to stand side by side.
	Transcript bool     `json:"transcript"`
	Tables     []Table  `json:"tables"` // the state at the end
	Notes      []string `json:"notes"`

	outcome Outcome
}

// Lane is a transaction or a session.
type Lane struct {
	Name   string `json:"name"`
	Detail string `json:"detail"`
}

// Step is one event of a run.
type Step struct {
	// ID identifies the step in a link: 3 is the first step of operation 3, and 3.1 the step after it, unless that is
	// the first of another operation.
	ID string `json:"id"`
	// Number is the operation's position in the input, or 0 if the input has no such operation.
	Number int `json:"number"`
	// Position stands beside the controls, and Moment above the state. Neither goes back when an operation resumes.
	Position string `json:"position"`
	Moment   string `json:"moment"`
	// Again says why an operation has another step, such as "resumed".
	Again string `json:"again"`
	Lane  int    `json:"lane"`
	Op    string `json:"op"`
	// Outcome is what came of the operation, in a few words.
	Outcome string `json:"outcome"`
	Tone    Tone   `json:"tone"`
	NotRun  bool   `json:"notRun"`
	// Waiting are the other lanes that are blocked during the step.
	Waiting []int `json:"waiting"`
	// Lead is a word that is emphasized before Sentence, if the step is remarkable.
	Lead     string `json:"lead"`
	Sentence string `json:"sentence"`
	Span     *Span  `json:"span,omitempty"`
	// Output has the rows of a query or the sets of a validation.
	Output   *Table  `json:"output,omitempty"`
	State    []Table `json:"state"`
	WaitsFor *Graph  `json:"waitsFor,omitempty"`
}

// Tone is the meaning of a colour. It is also the name of a CSS class.
type Tone string

// The tones.
const (
	Neutral Tone = ""
	Good    Tone = "good"
	Bad     Tone = "bad"
	Waits   Tone = "waits"
)

// Phrase is a piece of text in one tone.
type Phrase struct {
	Text string `json:"text"`
	Tone Tone   `json:"tone,omitempty"`
}

// Verdict is an answer in a few words, with a sentence or two that support it.
type Verdict struct {
	Caption  string   `json:"caption"`
	Headline Phrase   `json:"headline"`
	Detail   []Phrase `json:"detail"`
}

// Outcome summarizes a result, for a comparison of protocols.
type Outcome struct {
	Protocol  string         `json:"protocol"`
	Title     string         `json:"title"`
	Headline  string         `json:"headline"`
	Values    string         `json:"values"`
	Isolation Phrase         `json:"isolation"`
	Style     *webtext.Style `json:"style,omitempty"` // only among the few cards
}

// Table has a heading in the first cell of each row. Empty is shown if it has no rows.
type Table struct {
	Title string   `json:"title"`
	Heads []string `json:"heads"`
	Rows  [][]Cell `json:"rows"`
	Empty string   `json:"empty,omitempty"`
	Note  string   `json:"note,omitempty"`
}

// Cell has either text or chips.
type Cell struct {
	Phrase
	Chips []Chip `json:"chips,omitempty"`
}

// Chip is a lock, a lock request or a version.
type Chip struct {
	Name string `json:"name"`
	Phrase
	Refused bool `json:"refused,omitempty"`
}

// Graph is a directed graph of transactions.
type Graph struct {
	Title string `json:"title"`
	Nodes []Node `json:"nodes"`
	Edges []Edge `json:"edges"`
	Note  string `json:"note"`
	// GrowsWithSteps is set for a precedence graph whose operations have the numbers of the steps.
	GrowsWithSteps bool `json:"growsWithSteps,omitempty"`
}

// Node is a transaction in a graph.
type Node struct {
	Name   string `json:"name"`
	Victim bool   `json:"victim,omitempty"`
}

// Edge joins two nodes, which are given by their indexes. Description can be read without the drawing.
type Edge struct {
	From        int    `json:"from"`
	To          int    `json:"to"`
	Label       string `json:"label"`
	Description string `json:"description"`
	Tone        Tone   `json:"tone"`
	// First is set in a precedence graph.
	First *FirstConflict `json:"first,omitempty"`
}

// FirstConflict describes an Edge as it is when it appears.
type FirstConflict struct {
	Number      int    `json:"number"` // of the later operation
	Label       string `json:"label"`
	Description string `json:"description"`
}

// row returns cells of neutral text.
func row(texts ...string) []Cell {
	cells := make([]Cell, len(texts))
	for i, text := range texts {
		cells[i].Text = text
	}
	return cells
}
