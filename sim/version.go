package sim

// Version is Interleave's semantic version. For each version, CHANGELOG.md states whether existing specs
// keep their digests.
const Version = "0.13.0"
