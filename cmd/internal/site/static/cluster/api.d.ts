// Generated from the Go types by go generate ./cmd/internal/site. Do not edit.

export type Start = StartData

export type Methods = {
	'cluster.show': {params: ShowParams, result: View}
}

export interface Arrow {
	from: number
	to: number
	sender: number
	receiver: number
	lost?: boolean
}

export interface Bar {
	from: number
	to: number
	lane: number
	inDoubt: boolean
	label: string
}

export interface Choice {
	name: string
	title: string
}

export interface Commits {
	rates: Array<number>
	scale: string
}

export interface Edit {
	action: string
	at: number
	kind?: string
	node?: number
	fault?: number
}

export interface Entry {
	index: number
	term: number
	text: string
	txn: number
}

export interface Fault {
	from: number
	to: number
	kind: string
	nodes: Array<number>
	text: string
	state: string
	end: string
}

export interface Lane {
	name: string
	role: string
	firstRole?: string
	leads: Array<Span>
	faulty: Array<Span>
}

export interface Leader {
	from: number
	to: number
	node: string
}

export interface Mark {
	at: number
	lane: number
	shape: string
}

export interface Node {
	name: string
	replicas: Array<Replica>
	statuses: Array<Status>
}

export interface Offer {
	text: string
	edit: Edit
}

export interface Phrase {
	text: string
	tone?: string
	txn?: number
}

export interface Replica {
	shard: string
	states: Array<ReplicaState>
}

export interface ReplicaState {
	at: number
	role: string
	term: number
	commit: number
	last: number
	tail: Array<number>
}

export interface Setup {
	scenario: string
	protocol: string
	commit: string
	nodes: number
	replicas: number
}

export interface Shard {
	name: string
	leaders: Array<Leader>
}

export interface ShowParams {
	link: string
	edit?: Edit
}

export interface Span {
	from: number
	to: number
}

export interface StartData {
	first: View
	scenarios: Array<Choice>
	controllers: Array<string>
	commits: Array<Choice>
	maxNodes: number
}

export interface Status {
	at: number
	phrases: Array<Phrase>
	inDoubt?: boolean
}

export interface Step {
	at: number
	title: string
	text: string
	label: string
	tone?: string
	arrows: Array<Arrow>
	marks: Array<Mark>
}

export interface Story {
	txn: number
	title: string
	latency: number
	lanes: Array<Lane>
	bars: Array<Bar>
	steps: Array<Step>
}

export interface Transaction {
	txn: number
	text: string
	remark?: string
	affected: boolean
}

export interface View {
	link: string
	command: string
	warnings: Array<string>
	setup: Setup
	question: string
	answer: Array<Phrase>
	whatIf?: Offer
	duration: number
	cursor: number
	commits: Commits
	shards: Array<Shard>
	faults: Array<Fault>
	nodes: Array<Node>
	entries: Array<Entry>
	transactions: Array<Transaction>
	story: Story
}
