// Generated from the Go types by go generate ./cmd/site. Do not edit.

export type Start = StartData

export type Methods = {
}

export interface StartData {
	
}
