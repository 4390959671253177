// Has the static site's module answer one request, as a worker of simulate serve would:
//
//	node site.cjs WASM_EXEC.JS SIMULATOR.WASM REQUEST
if (Number.parseInt(process.versions.node, 10) < 26) throw new Error(`Node.js is ${process.version}: want version 26 or later`)
const [connector, program, request] = process.argv.slice(2)
require(connector)

globalThis.onProgress = () => {}
globalThis.onReady = () => { setImmediate(() => globalThis.serve(request)) }
globalThis.onResponse = (/** @type {string} */ json) => {
	process.stdout.write(`${JSON.stringify({kind: 'response', json})}\n`, () => process.exit())
}

const go = new Go()
WebAssembly.instantiate(require('node:fs').readFileSync(program), go.importObject).then(({instance}) => go.run(instance))
