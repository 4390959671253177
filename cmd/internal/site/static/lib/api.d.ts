// Generated from the Go types by go generate ./cmd/internal/site. Do not edit.

export type Start = Catalog

export type Methods = {
}

export interface Catalog {
	version: string
	protocols: Array<Protocol>
	module: FileInfo
	nativeHost: string
	build: string
	files?: Array<string>
	code?: Array<string>
	links?: Record<string, string>
}

export interface FileInfo {
	name: string
	bytes: number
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
