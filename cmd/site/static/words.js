// The text of the web UI. Translate this file to translate the UI. Messages from the simulator
// stay in English; protocols, groups and settings below override the help from its registries.

export const words = {
	language: 'en',
	title: 'Concurrency control under contention',

	experimentTitle: 'Run an experiment',
	planCommand: 'Task',
	planRun: 'Compare protocols',
	planTune: 'Tune their settings',
	planSensitivity: 'Test whether the ranking holds',
	planProtocols: 'Protocols',
	planAdd: 'Add',
	planVary: 'Vary',
	planAt: 'Workload',
	planSeeds: 'Runs per point',
	planTuned: 'Tune',
	planAssumptions: 'Change',
	planObjective: 'Objective',
	planBudget: 'Budget (runs per protocol)',
	planAll: 'With no box checked, all settings are tried.',
	planSubmit: 'Run',
	planOthers: 'The workload and the cluster are under',
	closeExperiment: 'Back to the timelines',
	experimentCommand: 'This command repeats the experiment:',
	experimentDetails: 'Details',
	experiment: {
		/** @type {Record<string, string>} */
		protocols: {'2pl': 'Two-phase locking (2pl)', to: 'Timestamp ordering (to)', occ: 'Optimistic (occ)', mvto: 'Multiversion (mvto)', si: 'Snapshot isolation (si)'},
		moreProtocols: 'Other protocols…',
		noProtocol: 'Choose at least one protocol.',
		incomplete: 'A field of the experiment is empty or invalid.',
		refused: (/** @type {string} */ why) => `${why.replace(/[^.?]$/, '$&.')} Settings that are not in the form are under More settings.`,
		settings: {
			theta: 'Contention (Zipfian skew)',
			clients: 'Number of clients',
			ops: 'Operations per transaction',
			keys: 'Number of keys',
			mpl: 'Multiprogramming level',
			backoff: 'Backoff before a retry',
			shards: 'Number of shards',
			network: 'Network latency',
			fsync: 'Log disk latency',
		},
		noSetting: 'Nothing else',
		otherSettings: 'Other settings',
		valuesHelp: (/** @type {string} */ help, /** @type {boolean} */ bars) => `${help[0].toUpperCase()}${help.slice(1)}. Separate values with ${bars ? '“ | ”' : 'commas'}.`,
		vary: {
			tune: {backoff: 'First backoff', 'backoff-max': 'Longest backoff', jitter: 'Jitter', retry: 'Retry policy', mpl: 'Multiprogramming level'},
			sensitivity: {clients: 'Clients', ops: 'Operations', backoff: 'Backoff', keys: 'Keys', rmw: 'Share of writes', shards: 'Shards', network: 'Network', fsync: 'Log disk'},
		},
		objectives: {throughput: 'Highest throughput', p99: 'Lowest p99 latency', abort_ratio: 'Lowest abort rate', starved: 'Least starvation'},
		charts: {throughput: 'Throughput', aborts: 'Abort rate', latency: 'Latency', starvation: 'Starvation'},
		starting: 'Starting…',
		progress: (/** @type {number} */ finished, /** @type {number} */ total, /** @type {number} */ workers) =>
			`Runs finished: ${finished}${total ? ` of ${total}` : ''}${workers > 1 ? ` (${workers} workers)` : ''}`,
		stopped: 'Stopped before the end. Run continues with the missing runs.',
		crashed: 'The simulator crashed, possibly for lack of memory. Try fewer clients or shorter runs.',
		cannotLoad: (/** @type {string} */ why) => `The full simulator cannot be loaded (${why}). Check the connection and try again.`,
		noChart: 'There is nothing to draw: these runs have no data for this chart.',
		selectHint: 'Select a point to see its timeline. Where points overlap, click again for the next one.',
		timelineOf: (/** @type {string} */ run) => `Timeline: ${run}`,
		downloadChart: 'Download:',
		values: 'Show the values',
		/** @type {Record<string, string>} */
		files: {'report.html': 'HTML report', 'data.csv': 'All data (CSV)', 'spec.yaml': 'Spec file', 'results.json': 'All data (JSON)'},
		preparing: (/** @type {string} */ file) => `Preparing ${file}…`,
	},

	importTitle: 'Use your own spec, latency table or testbed configuration',
	importHow: 'Paste a spec file, a table of round-trip times between regions, or the configuration of DBx1000, Deneva or BenchBase. It does not leave your browser.',
	importFiles: 'Or choose files:',
	importRegions: 'Regions to keep from a latency table (optional):',
	importTable: 'Table number, if the text has several (optional):',
	importUse: 'Use these settings',
	import: {
		pastedName: 'pasted.txt',
		empty: 'Paste a text or choose a file.',
		tooLarge: (/** @type {string} */ name, /** @type {number} */ megabytes) => `${name} is larger than ${megabytes} MiB.`,
		reading: 'Reading…',
		usedSpec: 'The file has replaced all settings.',
		usedTable: 'The table has replaced the network. The other settings are unchanged.',
	},

	timelinesTitle: 'Watch the clients',
	skew: 'Zipfian skew (theta)',
	skewLow: '0: uniform access',
	skewHigh: '1.3: a few hot keys',
	colours: ['useful work', 'wasted work (aborted)', 'blocked'],
	commits: 'txn/s',
	aborted: share => `abort rate ${share}`,
	starved: n => `${n} starved`,
	two: 'Inspect a conflict',
	notes: 'Notes on the runs',
	moreNotes: (/** @type {number} */ n) => n === 1 ? '1 more note' : `${n} more notes`,
	quotedSettings: 'The settings in quotation marks are under More settings.',
	unsteady: '~ marks a run that is too short or has not reached steady state.',
	copy: 'Copy link',
	copied: 'Link copied.',
	stop: 'Stop',
	stopped: 'Stopped.',
	stoppedLink: 'Stopped. Showing the default comparison.',
	running: percent => `Running: ${percent}%`,
	simulating: 'Simulating…',
	loading: 'Loading the simulator.',
	recorded: 'Showing recorded results while the simulator loads.',
	broken: why => `The simulator cannot be loaded (${why}). Showing recorded results.`,
	loadingFull: percent => `Loading the full simulator: ${percent}%`,
	brokenFull: why => `This needs the full simulator, which cannot be loaded (${why}). Showing earlier results; check the connection and try again.`,
	sameness: {
		'': version => `Simulated in your browser by Interleave ${version}.`,
		same: version => `Reproduced exactly in your browser by Interleave ${version}.`,
		version: (version, other) => `Results differ from the original: the link is from Interleave ${other}, and this is ${version}.`,
		differs: () => 'Results differ from the original: the link was edited or comes from another build of this version.',
	},
	lines: 'Each timeline row is a client running transactions, which read and write keys (data items). An attempt commits (takes effect) or aborts and is retried after a pause. Throughput (txn/s) is commits per second; the abort rate is the share of attempts that abort; a starved transaction takes far longer than it would alone.',
	choose: 'Choose protocols',
	chooseHow: 'A protocol decides whether a conflicting transaction proceeds, waits or aborts.',
	again: 'Reset',
	brokenLink: why => `Invalid link (${why}). Showing the default comparison.`,
	// Optional translations, as '2pl': ['title', 'description'].
	protocols: {},
	// Labels for a setting that varies between runs.
	differs: {
		mpl: n => n === '0' ? 'MPL unlimited' : `MPL ${n}`,
		shards: n => n === '1' ? '1 shard' : `${n} shards`,
		crash: plan => plan.replace(/n(\d+)@[^+,]*(\+([^,]*))?/g, (_, n, __, down) => `node ${n} fails` + (down ? ` for ${down}` : '')),
	},

	tourTitle: 'Tour',
	tourHow: 'Short questions on locking, deadlocks, multiversioning and replication. Predict each result from its timelines. The metrics appear after you answer.',
	start: 'Start the tour',
	resume: 'Resume the tour',
	leave: 'Close',
	equal: 'about the same',
	right: 'Correct.',
	wrong: answer => `Incorrect. The answer is “${answer}”.`,
	back: 'Back',
	next: 'Next',

	why: 'Follow one transaction',
	whyHow: 'The messages of one transaction on an idle cluster. It reads and writes one row on each of two shards, or two rows if there is one shard. Time runs down. The orange line is the critical path: the steps that the client waits for.',
	whyHeads: ['protocol', 'latency', 'round trips', 'log writes', 'waits', 'locks held', 'log writes to release'],
	whyCounts: 'Round trips, log writes and waits are those on the critical path. A log write includes its round of replication.',

	stepsTitle: 'Step through a schedule',
	stepsHow: 'A schedule is an interleaving of the operations of several transactions. Click a wait or an aborted attempt above to load its conflict, or type your own: r1(x) means that transaction T1 reads x, w1(x) that it writes x, and c1 that it commits.',
	notation: 'Notation for T1: r1(x) read, u1(x) read for update, w1(x) write, c1 commit.',
	report: 'Step-by-step trace',
	schedule: 'Schedule',
	under: 'Protocol',

	more: 'More settings',
	moreHow: 'These settings are the flags of simulate run. Leave a field empty for its default. Separate values with commas to compare them; several numbers give a chart.',
	groups: {},
	settings: {
		protocol: 'concurrency control protocol',
		theta: 'Zipfian skew: 0 is uniform; above 1, most accesses go to a few hot keys',
		shards: 'partitions of the keys, each with its own leader and log',
		clients: 'concurrent clients, each running one transaction at a time',
		ops: 'reads and writes per transaction',
		keys: 'number of data items',
		mpl: 'multiprogramming level: the limit on concurrent transactions; 0 = unlimited',
		replicas: 'copies of each shard, on different nodes',
	},

	teach: 'Create an exercise',
	teachHow: 'The current settings are the starting point. Students open your link, change the settings you allow until a run meets the goal, and submit their own link.',
	goal: 'Goal',
	free: 'Students may change',
	make: 'Copy exercise link',
	bound: 'Target value',
	// unit converts the number in the form to the number in the link.
	goals: [
		{is: 'throughput>=', unit: 1, choice: 'minimum throughput (txn/s)', say: n => `throughput of at least ${n} txn/s`},
		{is: 'abort_ratio<=', unit: 0.01, choice: 'maximum abort rate (%)', say: n => `an abort rate of at most ${n}%`},
		{is: 'starved_count<=', unit: 1, choice: 'maximum number of starved requests', say: n => `at most ${n} starved ${n === 1 ? 'request' : 'requests'}`},
	],
	exercise: (goals, free, fixed) => `Goal: ${goals.join(' and ')}.${free.length ? ` You may change only: ${free.join(', ')}.` : fixed.length ? ` Fixed settings: ${fixed.join(', ')}.` : ''} To submit your solution, copy the link.`,
	code: code => `Exercise ${code}`,
	met: '✓ goal met',
	missed: '✗ goal not met',
	solved: '✓ Solved: a run meets the goal and no fixed setting was changed.',
	unsolved: 'Not solved yet: no run meets the goal.',
	changed: (name, value, now) => `✗ Not solved: ${name} is fixed at ${value} but was changed to ${now}.`,

	command: 'Command to reproduce the timelines:',
}

const common = 'replication=quorum&requests=1000&distribution=zipfian&'
// The fastest runs need more requests to fill their 200 ms timeline.
const longer = 'replication=quorum&requests=1500&distribution=zipfian&'

// tour lists the questions. The runs of link decide each answer: the one with the highest
// throughput, or the highest metric named in by. choices are protocols, or values of the setting
// named in differs, in the order of the runs. expected is the index of the answer that why
// explains (choices.length for a tie); TestTour checks it against the runs.
export const tour = [
	{
		ask: 'Access is uniform (theta 0): all keys are equally likely. Which has the highest throughput: two-phase locking (2pl), timestamp ordering (to) or optimistic concurrency control (occ)?',
		choices: ['2pl', 'to', 'occ'], link: common + 'protocol=2pl,to,occ&theta=0', expected: 3,
		why: 'Two concurrent transactions conflict when they access the same key and at least one writes it. With 100,000 keys that is rare, so the protocol hardly matters.',
	},
	{
		ask: 'Now access is skewed (theta 0.9): many transactions contend for a few hot keys. Which protocol has the highest throughput?',
		choices: ['2pl', 'to', 'occ'], link: common + 'protocol=2pl,to,occ&theta=0.9', expected: 1,
		why: 'Under 2pl, a blocked transaction holds its locks and blocks others. Under occ, conflicts are found at commit, which wastes the whole attempt. Timestamp ordering fixes the order at the start and aborts at the first violation.',
	},
	{
		ask: 'In a deadlock, transactions wait for each other in a cycle. Locking can detect the cycle (2pl), lock keys in a fixed order (2pl-ordered) or abort instead of waiting (2pl-nowait). Which has the highest throughput?',
		choices: ['2pl', '2pl-ordered', '2pl-nowait'], link: common + 'protocol=2pl,2pl-ordered,2pl-nowait&theta=0.9', expected: 1,
		why: 'A fixed lock order makes cycles impossible, so no work is wasted. But each transaction must predeclare its read/write set: the keys it will access. Blank gaps are pauses before a retry.',
	},
	{
		ask: 'Wound-wait prevents deadlocks: an older transaction aborts a younger one that holds a lock it needs. A lock timeout instead aborts any transaction that waits too long. Which has the higher throughput?',
		choices: ['2pl-woundwait', '2pl-timeout'], link: common + 'protocol=2pl-woundwait,2pl-timeout&theta=0.9', expected: 0,
		why: 'A timeout cannot distinguish a deadlock from a long queue. Until it expires, every transaction queued behind the deadlock is blocked too.',
	},
	{
		ask: 'Now 90% of operations are reads. Multiversion concurrency control (MVCC) retains old versions of each key; mvto is timestamp ordering with MVCC. Which has the highest throughput?',
		choices: ['2pl', 'to', 'mvto'], link: longer + 'protocol=2pl,to,mvto&theta=0.9&read=0.9&update=0.1&rmw=0', expected: 2,
		why: 'If a newer transaction has overwritten a key, the reader gets the older version instead of aborting. Reads take no locks, so writers do not wait for them.',
	},
	{
		ask: 'One transaction in ten has 40 operations instead of 4. A transaction counts as starved if it takes over 50 times as long as it would alone, retries included. Which protocol starves the most transactions?',
		choices: ['2pl', 'to', 'occ'], link: common + 'protocol=2pl,to,occ&theta=0.8&classes=short:9:ops=4;long:1:ops=40', by: 'starved', expected: 2,
		why: 'At commit, occ validates that the keys a transaction read are unchanged. A long transaction fails validation repeatedly, because short ones overwrite its keys.',
	},
	{
		ask: 'A shard is a partition of the keys with its own log. These runs of 2pl split the same keys into one, two or three shards on the same nodes. Which has the highest throughput?',
		choices: ['1', '2', '3'], differs: 'shards', link: longer + 'protocol=2pl&theta=0.6&shards=1,2,3', expected: 0,
		why: 'A transaction that spans shards needs two-phase commit: each shard votes before any commits. It holds its locks during the extra messages and log writes.',
	},
	{
		ask: 'One shard is replicated on three nodes. Node 1 is the leader, which orders all commits; the others are followers. One node fails permanently. In which case is throughput higher?',
		choices: ['n1@400ms', 'n2@400ms'], differs: 'crash', expected: 1,
		link: 'protocol=2pl&distribution=uniform&shards=1&think=20ms&duration=2500ms&crash=n1@400ms&crash=n2@400ms',
		why: 'A commit needs a quorum, two of the three replicas, so one follower can fail. If the leader fails, nothing commits until a leader election a second or two later.',
	},
	{
		ask: 'The multiprogramming level (MPL) limits how many transactions run at once. With 24 clients, 2pl and high skew (theta 1), which MPL gives the highest throughput?',
		choices: ['4', '12', '24'], differs: 'mpl', link: common + 'protocol=2pl&theta=1&mpl=4,12,24', expected: 0,
		why: 'Beyond a certain MPL, more transactions cause so many lock waits and deadlocks that throughput falls. This is called thrashing.',
	},
	{
		ask: 'Under snapshot isolation (si), a transaction reads the data as of its start. Serializable snapshot isolation (ssi) also guarantees a result equivalent to running transactions one at a time. Which has the higher throughput?',
		choices: ['si', 'ssi'], link: common + 'protocol=si,ssi&theta=0.9', expected: 0,
		why: 'Serializability costs extra aborts. Snapshot isolation allows an anomaly called write skew: two doctors both go off call because each saw the other on call.',
	},
	{
		ask: 'Calvin is deterministic: it orders transactions before they run and grants locks in that order. Two-phase locking acquires locks on demand. Which has the higher throughput?',
		choices: ['2pl', 'calvin'], link: common + 'protocol=2pl,calvin&theta=0.9', expected: 1,
		why: 'With the order fixed, there are no deadlocks and no wasted work. In return, each transaction must predeclare its read/write set and wait to be sequenced.',
	},
]

// differing labels the value of a setting that varies between runs.
export function differing(setting, value) {
	return words.differs[setting]?.(value) ?? `${setting} ${value}`
}
