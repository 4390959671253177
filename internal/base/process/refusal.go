package process

import "syscall"

// Refusal is the error with which the operating system refuses a confined process access to a file. See Confine.
const Refusal = syscall.EMFILE
