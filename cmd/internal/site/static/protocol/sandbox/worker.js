// The script of the worker in the sandbox. It runs the simulator and Pyodide on one thread. It cannot fetch, so its first
// message has all files, and each later one a request. txnproto/external/interpreter_js.go uses the global python.

/** A call of a method, and the start of the user's code, are interrupted after so long. */
const callLimitMs = 2000, startLimitMs = 10_000
/** After an interrupt, the library has this long to report it. */
const reportMs = 1000
const heartbeatMs = 1000

/**
 * Python raises RecursionError once recursion through C, as in __eq__, has used this much of its stack. That stack is in the
 * module's memory, whereas the browser's own overflows sooner than it fills: in Chromium, from about 170 kB of it.
 */
const stackBytes = 112 * 1024

/**
 * @param {Record<string, Uint8Array<ArrayBuffer>>} files
 * @param {(message: import('./host.js').SandboxMessage) => void} send
 */
async function start(files, send) {
	const text = (/** @type {string} */ name) => new TextDecoder().decode(files[name])
	// oxlint-disable-next-line interleave/no-dynamic-cycle -- It is no module of the site.
	const load = (/** @type {string} */ name) => import(`data:text/javascript,${encodeURIComponent(text(name))}`)
	const module = WebAssembly.compile(files.simulator)
	const [{loadPyodide}, runtime] = await Promise.all(['pyodide.mjs', 'pyodide.asm.mjs', 'wasm_exec.js'].map(load))
	const blockedFetch = fetch
	self.fetch = async address => new Response(files[String(address).replace(/.*\//, '')], {headers: {'Content-Type': 'application/wasm'}})
	const pyodide = await loadPyodide({
		indexURL: 'file:///', createPyodideModule: runtime.default, lockFileContents: text('pyodide-lock.json'), env: {PYTHONHASHSEED: '0'},
	})
	self.fetch = blockedFetch
	pyodide.setStdin({stdin: () => null})
	Object.assign(self, {
		python: interpreterOf(pyodide, send),
		onReady: () => send({kind: 'ready'}),
		onProgress: (/** @type {number} */ fraction) => send({kind: 'progress', fraction}),
		onResponse: (/** @type {string} */ json) => send({kind: 'response', json}),
	})
	const go = new Go()
	go.exit = () => send({kind: 'exit'})
	await go.run(await WebAssembly.instantiate(await module, go.importObject))
}

/**
 * Limits recursion, and returns a function that explains an overflow of the browser's stack. One can still occur where no Python
 * code runs between the levels, as in a comparison of two lists that contain each other. Pyodide then prints a traceback, and ends.
 * @param {any} pyodide
 */
function guardStack(pyodide) {
	/* oxlint-disable no-underscore-dangle -- These are the names of the C functions. */
	const c = pyodide._module
	c._PyUnstable_ThreadState_SetStackProtection(c._PyThreadState_Get(), c._emscripten_stack_get_current() - stackBytes, stackBytes)
	/* oxlint-enable no-underscore-dangle */
	const kept = 20_000, decoder = new TextDecoder()
	let printed = ''
	const write = (/** @type {Uint8Array} */ bytes) => {
		printed = (printed + decoder.decode(bytes.subarray(-kept))).slice(-kept)
		return bytes.length
	}
	pyodide.setStdout({write})
	pyodide.setStderr({write})
	return () => {
		const [, file, line, method] = /File "\.\/(.*)", line (\d+) in (.*)/.exec(printed.slice(printed.lastIndexOf('Stack (most'))) ?? []
		return `RecursionError: maximum recursion depth exceeded${file ? `\n${file}:${line} in ${method}` : ''}`
	}
}

/**
 * @param {any} pyodide
 * @param {(message: import('./host.js').SandboxMessage) => void} send gets a heartbeat now and then, while Python keeps returning
 */
function interpreterOf(pyodide, send) {
	const explainOverflow = guardStack(pyodide)
	let deadline = Infinity, lastHeartbeat = 0
	// Python polls this "buffer" for a signal. A getter needs no second thread, and so no shared memory.
	const sigint = 2
	pyodide.setInterruptBuffer({
		get 0() {
			if (performance.now() < deadline) return 0
			deadline = performance.now() + reportMs
			return sigint
		},
		set 0(_) {},
	})
	/** @type {(method: Function, limitMs: number) => (...args: string[]) => string} */
	const limited = (method, limitMs) => (...args) => {
		const now = performance.now()
		if (now > lastHeartbeat + heartbeatMs) {
			lastHeartbeat = now
			send({kind: 'heartbeat'})
		}
		deadline = now + limitMs
		try {
			return method(...args)
		} catch (error) {
			if (/call stack size|too much recursion/.test(String(error))) send({kind: 'failure', reason: explainOverflow()})
			throw error
		} finally {
			deadline = Infinity
		}
	}
	const define = pyodide.runPython(`import sys
lambda name, source: exec(compile(source, "<interleave>", "exec"), vars(sys.modules.setdefault(name, type(sys)(name))))`)
	/** @type {Function | undefined} */
	let newSession
	return {
		define: limited(define, Infinity),
		/** @param {(lines: string) => string} ask */
		open(ask) {
			const session = (newSession ??= pyodide.pyimport('interleave_browser').Session.copy())(ask)
			const proxies = [session.start.copy(), session.step.copy(), session]
			return {
				start: limited(proxies[0], startLimitMs),
				step: limited(proxies[1], callLimitMs),
				close: () => proxies.forEach(proxy => proxy.destroy()),
			}
		},
	}
}

addEventListener('message', ({ports: [port]}) => {
	/** @param {import('./host.js').SandboxMessage} message */
	const send = message => port.postMessage(message)
	port.addEventListener('message', ({data}) => {
		if (typeof data === 'string') serve(data)
		else start(data, send).catch(error => send({kind: 'failure', reason: `Python does not start in this browser (${error}).`}))
	})
	port.start()
}, {once: true})
