//go:build !js

package external

import "errors"

func (*program) startInterpreter() (*child, error) {
	return nil, errors.New("code: only the browser's sandbox runs it: want the name of a protocol that the command line has loaded")
}
