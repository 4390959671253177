// Generated from the Go types by go generate ./cmd/site. Do not edit.

export type Start = Catalog

export type Methods = {
}

export interface BuildFile {
	name: string
	bytes: number
}

export interface Catalog {
	version: string
	protocols: Array<Protocol>
	builds: Record<string, BuildFile>
	needsFullBuild: number
	nativeHost: string
	build: string
}

export interface Protocol {
	name: string
	title: string
	family: string
	help: string
	style: Style
}

export interface Style {
	colour: string
	dash: string
	marker: string
}
