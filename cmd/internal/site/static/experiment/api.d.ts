// Generated from the Go types by go generate ./cmd/internal/site. Do not edit.

export type Start = StartData

export type Methods = {
	'experiment.start': {params: StartParams, result: Step}
	'experiment.execute': {params: ExecuteParams, result: Execution}
	'experiment.record': {params: RecordParams, result: Step}
	'experiment.download': {params: DownloadParams, result: FileContent}
	'experiment.request': {params: Victim, result: Request}
}

export interface Answer {
	Sentence: string
	Critical: Array<string>
	Facts: Array<string>
	TradeOff: string
	Mapped: boolean
	Tables: Array<Table>
	Caveats: Array<string>
}

export interface Attempt {
	number: number
	start: string
	events: Array<string>
}

export interface Bar {
	series: Series
	value: Value
	pale: boolean
}

export interface BarGroup {
	label: string
	timelines?: string
	bars: Array<Bar>
}

export interface Block {
	kind: string
	text: string
	table?: Table
}

export interface Cell {
	Text: string
	Interval: string
	Mark: string
}

export interface Chart {
	title: string
	unit: string
	footnotes: Array<string>
	files: Array<ChartFile>
	ticks: Array<Tick>
	lines: Array<Array<Value>>
	groups: Array<BarGroup>
	svg: string
}

export interface ChartFile {
	name: string
	label: string
}

export interface Download {
	name: string
	label: string
}

export interface DownloadParams {
	file: string
}

export interface ExecuteParams {
	job: string
}

export interface Execution {
	result: string
}

export interface FileContent {
	data: string
}

export interface FinishedJob {
	index: number
	result: string
}

export interface Job {
	index: number
	job: string
}

export interface MapCell {
	left: number
	top: number
	width: number
	height: number
	lines: Array<string>
	page: number
	point: number
	timelines?: string
}

export interface Mark {
	at: number
	low: number
	high: number
	open?: boolean
}

export interface Page {
	title: string
	sweep?: SweepAxis
	charts: Array<Chart>
	blocks: Array<Block>
	sections: Array<Section>
}

export interface Point {
	at: number
	label: string
	tick: boolean
	timelines?: string
}

export interface RecordParams {
	results: Array<FinishedJob>
}

export interface Remark {
	text: string
	tone: string
}

export interface Request {
	title: string
	summary: Array<string>
	attempts: Array<Attempt>
	blockers: Array<number>
}

export interface Row {
	Heading: string
	Series: string
	Cells: Array<Cell>
}

export interface Section {
	title: string
	charts: Array<Chart>
	blocks: Array<Block>
}

export interface Series {
	title: string
	short: string
	style: Style
	weak: boolean
}

export interface StartData {
	link: string
	first: Step
}

export interface StartParams {
	link: string
	why?: boolean
}

export interface Step {
	jobs: Array<Job>
	done: boolean
	view: View
	stage: string
	count: string
	fraction: number
	link: string
	command: string
	reproduction?: Remark
}

export interface Style {
	colour: string
	dash: string
	marker: string
}

export interface SweepAxis {
	title: string
	points: Array<Point>
	cursor: number
	series: Array<Series>
}

export interface Table {
	Title: string
	Heads: Array<string>
	Names: number
	Prose: number
	Rows: Array<Row>
	Note: string
}

export interface Tick {
	at: number
	label: string
}

export interface Value {
	text: string
	interval: string
	mark?: Mark
	unsteady?: boolean
	optimum?: boolean
	failed?: boolean
	timelines?: string
	worst?: Victim
}

export interface Victim {
	spec: string
	modelInexact: boolean
	warmup: number
	class: string
	request: number
	label: string
	hints: Array<string>
}

export interface View {
	answer: Answer
	series?: Record<string, Series>
	maps: Array<WinnerMap>
	map_focus: number
	pages: Array<Page>
	focus: number
	failures: Array<Block>
	has_lead?: boolean
	why?: Section
	files: Array<Download>
	notes?: Array<string>
	more_notes?: Array<string>
	names_settings?: boolean
}

export interface WinnerMap {
	metric: string
	name: string
	sentence: string
	chart: Chart
	cells: Array<MapCell>
	tables: Array<Table>
}
