// Has the page's module make the runs of a link, outside a browser:
//
//	node scripts/follow-link.cjs WASM_EXEC.JS SIMULATOR.WASM LINK
//
// Exit status: 0 when they are the same as those that the link was made from, event by event.
const fs = require('node:fs')
const [connector, program, link] = process.argv.slice(2)
require(require('node:path').resolve(connector))

// Node.js also exits if the module panics, because nothing is then left to do.
process.exitCode = 1

/**
 * Calls a method of the Watch view; see cmd/internal/webapi.
 * @param {string} method
 * @param {object} params
 * @returns {Promise<any>}
 */
const call = (method, params) => new Promise((resolve, reject) => {
	globalThis.onResponse = (/** @type {string} */ json) => {
		const {result, error} = JSON.parse(json)
		if (error) reject(new Error(`${method}: ${error}`))
		else resolve(result)
	}
	globalThis.serve(JSON.stringify({method, params: {link, ...params}}))
})

/** @param {string} address */
const digestOf = address => /[#&]digest=(\w+)/.exec(address)?.[1]

async function compare() {
	const {cards} = await call('watch.plan', {})
	if (!cards?.length) throw new Error('the link has more runs than the Watch view shows: want fewer')
	const runs = []
	for (const run of cards.keys()) runs.push((await call('watch.run', {run})).finished)
	const digest = digestOf((await call('watch.summarize', {runs})).link)
	console.log(`${runs.length} runs have the digest ${digest}, and the link has ${digestOf(link)}`)
	process.exit(digest && digest === digestOf(link) ? 0 : 1)
}

globalThis.onProgress = () => {}
globalThis.onReady = () => { setImmediate(compare) }

const go = new Go()
WebAssembly.instantiate(fs.readFileSync(program), go.importObject).then(({instance}) => go.run(instance))
