package mockhost

import (
	"fmt"
	"slices"

	"interleave/txnproto"
)

// rowAccess is a row that an attempt has read, or has asked to write. A controller can alter the
// operation and the workspace, but not this record.
type rowAccess struct {
	row   txnproto.Row
	write bool
}

// noteWrite records the write that b's program has asked for. REQUIRES: it was granted and executed.
func (b *branch) noteWrite() {
	a, op := b.attempt, &b.asked
	row := txnproto.Row{Key: op.Key}
	if op.Kind != txnproto.Delete {
		row.Value, row.Exists = op.Value, true
	}
	if op.Kind == txnproto.Modify && len(a.accesses) > 0 {
		row.Value += a.accesses[len(a.accesses)-1].row.Value
	}
	a.accesses = append(a.accesses, rowAccess{row, true})
	b.wrote = true
}

// CheckValues checks the values in the history, of which CheckLevel sees only the versions:
//
//   - each committed attempt has installed the rows that its program wrote, and no others;
//   - each of its reads returned its own latest write, or else the value of the version named;
//   - each row holds its newest committed version.
//
// REQUIRES: the committed attempts have finished on all shards.
func (d *Driver) CheckValues() error {
	versions := map[ReadOf]txnproto.Row{}
	newest := map[txnproto.Key]txnproto.Version{}
	for _, k := range d.Present {
		versions[ReadOf{Key: k}] = txnproto.Row{Key: k, Exists: true}
	}
	for _, a := range d.History {
		written, err := a.checkWrites()
		if err != nil {
			return d.withCalls(err, a.ID)
		}
		for _, row := range written {
			versions[ReadOf{row.Key, row.Version}] = row
			newest[row.Key] = max(newest[row.Key], row.Version)
		}
	}
	for _, a := range d.History {
		for _, x := range a.accesses {
			want, known := versions[ReadOf{x.row.Key, x.row.Version}]
			// A version that was never committed is an aborted read, which CheckLevel reports.
			if !x.write && !x.row.Own && (known || x.row.Version == 0) && !sameValue(x.row, want) {
				err := fmt.Errorf("%v read %s from key %d, but version %d is %s", a.ID, valueOf(x.row), x.row.Key, x.row.Version, valueOf(want))
				return d.withCalls(err, a.ID)
			}
		}
	}
	for k := range d.Keys {
		if got, want := d.Row(k), versions[ReadOf{k, newest[k]}]; !sameValue(got, want) {
			return fmt.Errorf("key %d ends as %s, but its newest committed version is %s", k, valueOf(got), valueOf(want))
		}
	}
	return nil
}

// checkWrites compares what a has installed, and has read of its own writes, with what its program
// wrote. It returns the latter, with the versions installed.
func (a *Attempt) checkWrites() ([]txnproto.Row, error) {
	var written []txnproto.Row
	find := func(rows []txnproto.Row, k txnproto.Key) int {
		return slices.IndexFunc(rows, func(r txnproto.Row) bool { return r.Key == k })
	}
	for _, x := range a.accesses {
		switch i := find(written, x.row.Key); {
		case x.write && i < 0:
			written = append(written, x.row)
		case x.write:
			written[i] = x.row
		case i >= 0 && !sameValue(x.row, written[i]):
			return nil, fmt.Errorf("%v read %s from key %d after writing %s", a.ID, valueOf(x.row), x.row.Key, valueOf(written[i]))
		case i < 0 && x.row.Own:
			return nil, fmt.Errorf("%v read key %d from its workspace without writing it", a.ID, x.row.Key)
		}
	}
	for _, got := range a.installed {
		if find(written, got.Key) < 0 {
			return nil, fmt.Errorf("%v installed key %d without writing it", a.ID, got.Key)
		}
	}
	for i := range written {
		want := &written[i]
		j := find(a.installed, want.Key)
		if j < 0 {
			return nil, fmt.Errorf("%v wrote %s to key %d, but installed nothing", a.ID, valueOf(*want), want.Key)
		}
		if !sameValue(a.installed[j], *want) {
			return nil, fmt.Errorf("%v wrote %s to key %d, but installed %s", a.ID, valueOf(*want), want.Key, valueOf(a.installed[j]))
		}
		want.Version = a.installed[j].Version
	}
	return written, nil
}

func sameValue(a, b txnproto.Row) bool {
	return a.Exists == b.Exists && (!a.Exists || a.Value == b.Value)
}

func valueOf(r txnproto.Row) string {
	if !r.Exists {
		return "no row"
	}
	return fmt.Sprintf("value %d", r.Value)
}
