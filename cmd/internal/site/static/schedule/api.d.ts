// Generated from the Go types by go generate ./cmd/internal/site. Do not edit.

export type Start = StartData

export type Methods = {
	'schedule.run': {params: Request, result: Response}
	'schedule.compare': {params: CompareRequest, result: Comparison}
	'schedule.diagrams': {params: Request, result: Array<Diagram>}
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

export interface CompareRequest {
	text: string
	protocol: string
	params: Array<string>
	retry: boolean
	shown: string
	all: boolean
}

export interface Comparison {
	outcomes: Array<Outcome>
	total: number
	note: string
}

export interface Controls {
	protocol: string
	protocols: Array<ProtocolChoice>
	params: Array<Param>
	canRetry: boolean
}

export interface Diagram {
	file: string
	title: string
	svg: string
}

export interface Edge {
	from: number
	to: number
	label: string
	description: string
	tone: string
	first?: FirstConflict
}

export interface Example {
	group: string
	title: string
	text: string
	protocol: string
	note: string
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

export interface Node {
	name: string
	victim?: boolean
}

export interface Outcome {
	protocol: string
	title: string
	headline: string
	values: string
	isolation: Phrase
	style?: Style
}

export interface Param {
	name: string
	help: string
	default: string
	value: string
	choices: Array<string>
}

export interface Phrase {
	text: string
	tone?: string
}

export interface Problem {
	message: string
	span?: Span
}

export interface ProtocolChoice {
	name: string
	title: string
	group: string
}

export interface Request {
	text: string
	protocol: string
	params: Array<string>
	retry: boolean
}

export interface Response {
	controls?: Controls
	result?: Result
	problem?: Problem
}

export interface Result {
	written: Array<Verdict>
	warnings: Array<string>
	runs: Array<Run>
	precedence?: Graph
	tables: Array<Table>
	details: Array<Table>
	report: string
	command: string
	hasDiagrams: boolean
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

export interface Span {
	from: number
	to: number
}

export interface StartData {
	examples: Array<Example>
	response: Response
	comparison: Comparison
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

export interface Style {
	colour: string
	dash: string
	marker: string
}

export interface Table {
	title: string
	heads: Array<string>
	rows: Array<Array<Cell>>
	empty?: string
	note?: string
}

export interface Verdict {
	caption: string
	headline: Phrase
	detail: Array<Phrase>
}
