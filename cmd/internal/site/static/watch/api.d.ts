// Generated from the Go types by go generate ./cmd/internal/site. Do not edit.

export type Start = StartData

export type Methods = {
	'watch.plan': {params: LinkParams, result: Plan}
	'watch.preview': {params: PreviewParams, result: Segments}
	'watch.run': {params: RunParams, result: Outcome}
	'watch.summarize': {params: SummaryParams, result: Summary}
	'watch.request': {params: RequestParams, result: Request}
	'watch.inspect': {params: ConflictParams, result: LinkParams}
	'watch.anomaly': {params: RunParams, result: LinkParams}
	'watch.follow': {params: LinkParams, result: Sequences}
}

export interface Anchor {
	link: string
	text: string
}

export interface Assignment {
	goal: string
	text: string
	rules: string
	editable: Array<string>
	requirement: string
}

export interface Attempt {
	number: number
	start: string
	events: Array<string>
}

export interface Axis {
	span: number
	length: number
	unit: string
	ticks: Array<Tick>
}

export interface Card {
	key: string
	protocol: string
	variant: string
	name?: string
	style?: Style
	hasSchedules: boolean
}

export interface CardGrade {
	text: string
	tone: string
	values: string
}

export interface Character {
	abbreviation: string
	summary: string
}

export interface Comparison {
	plan: Plan
	outcomes: Array<Outcome>
	summary: Summary
}

export interface ConflictParams {
	link: string
	run: number
	from: number
	span: number
	place?: Place
}

export interface Contention {
	theta: number
	label: string
	adjustable: boolean
}

export interface Finding {
	title: string
	text: string
	isBad?: boolean
	isAnomaly?: boolean
	example?: number
}

export interface Finished {
	result: string
	span: number
}

export interface FreeChoice {
	label: string
	settings: Array<string>
	group?: string
}

export interface GoalKind {
	label: string
	prefix: string
	suffix: string
}

export interface Grade {
	code: string
	solved: boolean
	verdict: string
	tone: string
	cards: Array<CardGrade>
}

export interface LevelChoice {
	label: string
	value: string
}

export interface LinkParams {
	link: string
}

export interface Mark {
	kind: string
	from: number
	to: number
	text: string
}

export interface Metric {
	name: string
	short: string
	meaning: string
}

export interface NoteList {
	notes?: Array<string>
	more_notes?: Array<string>
	names_settings?: boolean
}

export interface Outcome {
	readings: Array<Reading>
	findings: Array<Finding>
	overhead: Overhead
	failure: string
	timeline: Segments
	axis: Axis
	finished: Finished
}

export interface Overhead {
	share: string
	text: string
}

export interface Phrase {
	text: string
	protocol?: string
}

export interface Place {
	x: number
	y: number
}

export interface Plan {
	link: string
	needsChart: boolean
	cards: Array<Card>
	contention: Contention
	protocols: Array<string>
	isPoint: boolean
	changesOverTime: boolean
	phases: Array<string>
	during: string
	chart: Anchor
	rows: string
	exercise?: Assignment
}

export interface Precomputed {
	link: string
	file: string
}

export interface PreviewParams {
	link: string
	run: number
	span: number
}

export interface Question {
	setup: string
	ask: string
	link: string
	choices: Array<string>
	metric: number
	answer: number
	explanation: string
}

export interface Reading {
	value: number
	text: string
	unit: string
	detail: string
	worst?: number
}

export interface Request {
	title: string
	summary: Array<string>
	attempts: Array<Attempt>
	blockers: Array<number>
}

export interface RequestParams {
	link: string
	run: number
	request: number
	from: number
}

export interface RunParams {
	link: string
	run: number
}

export interface Segments {
	from: number
	rows: number
	ticks: number
	work: Array<Array<number>>
	abort: Array<Array<number>>
	unfinished: Array<Array<number>>
	wait: Array<Array<number>>
	epoch: Array<Array<number>>
	backoff: Array<Array<number>>
	requests: Array<Array<number>>
	marks: Array<Mark>
}

export interface Sequences {
	headings: Array<string>
	rows: Array<Array<string>>
	note: string
	pictures: Array<string>
}

export interface Standing {
	variant: string
	axis: Axis
	leads: Array<boolean>
}

export interface StartData {
	comparison: Comparison
	precomputed: Array<Precomputed>
	metrics: Array<Metric>
	protocols: Record<string, Character>
	tour: Array<Question>
	goals: Array<GoalKind>
	freeChoices: Array<FreeChoice>
	levels: Array<LevelChoice>
	maxTaskLength: number
}

export interface Style {
	colour: string
	dash: string
	marker: string
}

export interface Summary {
	link: string
	command: string
	answer: Array<Array<Phrase>>
	caveats?: Array<string>
	cards: Array<Standing>
	metrics: Array<Metric>
	provenance: string
	differs: boolean
	notes: NoteList
	grade?: Grade
}

export interface SummaryParams {
	link: string
	runs: Array<Finished>
}

export interface Tick {
	at: number
	text: string
}
