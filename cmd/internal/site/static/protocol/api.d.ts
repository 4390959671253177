// Generated from the Go types by go generate ./cmd/internal/site. Do not edit.

export type Start = StartData

export type Methods = {
	'protocol.test': {params: TestParams, result: Report}
	'protocol.replay': {params: ReplayParams, result: Replay}
	'protocol.assignment': {params: AssignmentParams, result: Assignment}
	'protocol.compare': {params: Source, result: Comparison}
}

export interface Assignment {
	name: string
	text: string
	title: string
	description: string
	requirements: Array<Requirement>
}

export interface AssignmentParams {
	assignment: string
}

export interface Call {
	shard: string
	prints: Array<string>
	state: Array<Field>
	line: number
	executed: Array<number>
}

export interface Cell {
	text: string
	tone?: string
	chips?: Array<Chip>
}

export interface Chip {
	name: string
	text: string
	tone?: string
	refused?: boolean
}

export interface Comparison {
	answer: string
	table: Table
	notes: Array<string>
	digest: string
	command: string
}

export interface Edge {
	from: number
	to: number
	label: string
	description: string
	tone: string
	first?: FirstConflict
}

export interface Field {
	text: string
	changed: boolean
}

export interface FirstConflict {
	number: number
	label: string
	description: string
}

export interface Graph {
	title: string
	nodes: Array<Node>
	edges: Array<Edge>
	note: string
	growsWithSteps?: boolean
}

export interface Lane {
	name: string
	detail: string
}

export interface Listing {
	name: string
	text: string
}

export interface Mark {
	status: string
	failure: string
	points?: number
}

export interface Node {
	name: string
	victim?: boolean
}

export interface Phrase {
	text: string
	tone?: string
}

export interface Property {
	name: string
	status: string
	brief: string
	detail: string
	schedule: string
	retry: boolean
	onCluster: boolean
	command: string
}

export interface Replay {
	run: Run
	calls: Array<Call>
	start: string
	cause: Array<string>
	note: string
	command: string
}

export interface ReplayParams {
	file: string
	code: string
	schedule: string
	retry: boolean
	property: string
	assignment: string
}

export interface Report {
	verdict: Phrase
	detail: Array<string>
	properties: Array<Property>
	pending: Array<string>
	complete: boolean
	passed: boolean
	marks: Array<Mark>
	first: string
	problem: string
	listing: Listing
	command: string
}

export interface Requirement {
	name: string
	title: string
	schedule: string
	text: string
	worth: number
}

export interface Run {
	name: string
	remark: string
	verdicts: Array<Verdict>
	lanes: Array<Lane>
	steps: Array<Step>
	transcript: boolean
	tables: Array<Table>
	notes: Array<string>
}

export interface Source {
	file: string
	code: string
}

export interface Span {
	from: number
	to: number
}

export interface StartData {
	fileName: string
	starter: string
	library: string
	assignments: Array<Assignment>
}

export interface Step {
	id: string
	number: number
	position: string
	moment: string
	again: string
	lane: number
	op: string
	outcome: string
	tone: string
	notRun: boolean
	waiting: Array<number>
	lead: string
	sentence: string
	span?: Span
	output?: Table
	state: Array<Table>
	waitsFor?: Graph
}

export interface Table {
	title: string
	heads: Array<string>
	rows: Array<Array<Cell>>
	empty?: string
	note?: string
}

export interface TestParams {
	file: string
	code: string
	assignment: string
	quick: boolean
	known: number
}

export interface Verdict {
	caption: string
	headline: Phrase
	detail: Array<Phrase>
}
