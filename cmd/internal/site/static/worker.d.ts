// The globals of worker.js.

/** Go is defined by wasm_exec.js, which comes with the Go toolchain. */
declare class Go {
	importObject: WebAssembly.Imports
	exit: (code: number) => void
	run(instance: WebAssembly.Instance): Promise<void>
}

/** serve is defined by command webworker. */
declare function serve(request: string): void
