package external

import "syscall"

// dieWithParent has the kernel end a child that is busy when this process is killed.
func dieWithParent(attributes *syscall.SysProcAttr) { attributes.Pdeathsig = syscall.SIGKILL }
