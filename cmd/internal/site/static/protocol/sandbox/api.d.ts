// Generated from the Go types by go generate ./cmd/internal/site. Do not edit.

export type Start = PythonManifest

export type Methods = {
}

export interface FileInfo {
	name: string
	bytes: number
}

export interface PythonManifest {
	module: FileInfo
	files: Array<FileInfo>
	missing: string
}
