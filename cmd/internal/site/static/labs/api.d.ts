// Generated from the Go types by go generate ./cmd/internal/site. Do not edit.

export type Start = StartData

export type Methods = {
	'labs.run': {params: RunParams, result: Result}
}

export interface Case {
	name: string
	variant: string
	protocol: string
	params: Array<Setting>
	kind: string
	setup: Array<string>
	sessions: Array<string>
	steps: Array<Step>
	settings: Array<Setting>
	scripts: Array<Script>
	summary: string
	configuration: string
	link: string
	linkText: string
}

export interface Cell {
	text: string
	tone?: string
	decisive?: boolean
}

export interface Lab {
	name: string
	topic: string
	question: string
	setup: string
	answers: Array<string>
	system: string
	cases: Array<Case>
	firstCase: number
	command: string
	obstacle: string
}

export interface Result {
	answer: number | null
	verdict: string
	tables: Array<Table>
	notes: Array<string>
	explanation: Array<string>
	provenance: string
	cases: Array<Case>
}

export interface RunParams {
	lab: string
}

export interface Script {
	name: string
	text: string
}

export interface Setting {
	name: string
	value: string
	shared?: boolean
}

export interface StartData {
	labs: Array<Lab>
}

export interface Step {
	session: number
	text: string
	result: string
	tone?: string
}

export interface Table {
	title: string
	heads: Array<string>
	names: number
	prose: number
	rows: Array<Array<Cell>>
}
