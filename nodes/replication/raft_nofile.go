//go:build js

package replication

import "errors"

// errNoFiles is the error for a data directory in a browser. The library that writes data
// files maps them into memory, which no browser supports.
var errNoFiles = errors.New("data-dir: not supported in the browser")

// boltFile is a placeholder: no replica has a data file in this build.
type boltFile struct{}

func (*boltFile) write([]storeOp) error { return errNoFiles }

func (*boltFile) saveSnapshot([]byte) error { return errNoFiles }

func (*raftStore) openFile(string) error { return errNoFiles }

func (*raftStore) closeFile() error { return nil }

func (*raftStore) reload() (snapshot []byte, err error) { return nil, nil }
