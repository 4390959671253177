// Has the static site's module answer one request, as a worker of simulate serve would:
//
//	node site.cjs WASM_EXEC.JS SIMULATOR.WASM REQUEST
const [connector, program, request] = process.argv.slice(2)
require(connector)

globalThis.onProgress = () => {}
globalThis.onReady = () => { setImmediate(() => globalThis.serve(request)) }
globalThis.onResponse = (/** @type {string} */ json) => {
	process.stdout.write(`${JSON.stringify({kind: 'response', json})}\n`, () => process.exit())
}

const go = new Go()
WebAssembly.instantiate(require('node:fs').readFileSync(program), go.importObject).then(({instance}) => go.run(instance))
