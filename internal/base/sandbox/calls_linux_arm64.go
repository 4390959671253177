package sandbox

// This architecture lacks the older forms of calls. No call has these numbers.
const openCall, mkdirCall = 1 << 20, 1<<20 + 1

var olderOwnCalls, olderRefusedCalls, olderIgnoredCalls []uint32
