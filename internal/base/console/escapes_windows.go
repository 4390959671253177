package console

import "golang.org/x/sys/windows"

// setConsoleMode is a variable so that a test can imitate the legacy console, which refuses the mode.
var setConsoleMode = windows.SetConsoleMode

// enableEscapes turns on virtual terminal processing, without which the classic console prints the codes as text. The
// mode stays on, because another command may be writing to the same console.
func enableEscapes(fd int) bool {
	const escapes = windows.ENABLE_PROCESSED_OUTPUT | windows.ENABLE_VIRTUAL_TERMINAL_PROCESSING
	var mode uint32
	if err := windows.GetConsoleMode(windows.Handle(fd), &mode); err != nil {
		return false
	}
	return setConsoleMode(windows.Handle(fd), mode|escapes) == nil
}
