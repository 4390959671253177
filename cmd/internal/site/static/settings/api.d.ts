// Generated from the Go types by go generate ./cmd/internal/site. Do not edit.

export type Start = Catalog

export type Methods = {
	'settings.describe': {params: DescribeParams, result: Description}
	'settings.import': {params: ImportParams, result: Imported}
}

export interface Catalog {
	settings: Array<Setting>
	labels: Record<string, string>
	states: Record<string, Record<string, State>>
	tasks: Array<Task>
	objectives: Array<Objective>
	common: Array<string>
	shortAndLong: Preset
	experiments: Array<Preset>
}

export interface Choice {
	value: string
	label: string
}

export interface DescribeParams {
	link: string
}

export interface Description {
	action: string
	states?: Record<string, State>
	styles?: Record<string, Style>
	problem: Problem | null
}

export interface ImportParams {
	link: string
	files: Array<Upload>
	regions: string
	table: number
}

export interface Imported {
	link: string
	table: boolean
	summary: string
	notes: Array<string>
}

export interface Need {
	setting: string
	oneOf: Array<string>
}

export interface Objective {
	metric: string
	label: string
	field: string
}

export interface Parameter {
	example: string
	help: string
}

export interface Preset {
	value: string
	label: string
	help: string
}

export interface Problem {
	text: string
	field: string
	related: Array<string>
}

export interface Setting {
	name: string
	alias: string
	label: string
	unit: string
	group: string
	help: string
	allowed: string
	control: string
	choices: Array<Choice>
	open: boolean
	default: string
	canVary: boolean
	sweep: Array<string>
	typical: string
	workloads: Array<string>
	needs: Array<Need>
	replaces: Array<string>
}

export interface State {
	default: string
	value?: string
	unused?: boolean
	parameters?: Array<Parameter>
}

export interface Style {
	colour: string
	dash: string
	marker: string
}

export interface Task {
	command: string
	label: string
	start: string
	fields: Array<string>
	candidates: Array<string>
	withoutCandidates: string
	defaultBudget: string
}

export interface Upload {
	name: string
	data: string
}
