package spec

// The protocols register themselves.
import _ "interleave/txnproto/protocols"
