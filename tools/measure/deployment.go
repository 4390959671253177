package main

import (
	"context"
	"fmt"
	"os"

	"golang.org/x/sys/unix"

	"interleave/nodes/storage"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// deployment is a private cluster with its proxies and its directory, prepared for one run.
type deployment struct {
	cluster
	run      *spec.Run
	workload txnproto.Workload
	network  *network
	dir      string
}

// deploy starts a cluster and loads the run's rows. Its links have no delay yet.
func deploy(ctx context.Context, s *system, run *spec.Run) (*deployment, error) {
	return deployOn(ctx, newNetwork(), s, run)
}

// deployOn is deploy on the given network, which then belongs to the deployment.
func deployOn(ctx context.Context, n *network, s *system, run *spec.Run) (*deployment, error) {
	workload, err := workloadOf(run)
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp("", "measure-")
	if err != nil {
		return nil, err
	}
	d := &deployment{run: run, workload: workload, network: n, dir: dir}
	if d.cluster, err = s.start(ctx, dir, d.network, run, workload); err != nil {
		d.network.close()
		os.RemoveAll(dir)
		return nil, fmt.Errorf("start %s: %w", s.name, err)
	}
	return d, nil
}

func (d *deployment) close() {
	d.stop()
	d.network.close()
	os.RemoveAll(d.dir)
}

// workloadOf makes the workload as the simulator does, so that both see the same requests.
func workloadOf(run *spec.Run) (txnproto.Workload, error) {
	w, err := run.Traffic().NewWorkload()
	if err != nil {
		return nil, err
	}
	if p, ok := w.(txnproto.Pipeliner); ok && run.Pipeline {
		p.Pipeline()
	}
	_, err = storage.Place(w, run.Placement, run.Shards) // a workload may choose its keys by shard
	return w, err
}

// flushDisks writes out the file system of dir, so that the setup does not slow the log writes of a run.
func flushDisks(dir string) {
	if f, err := os.Open(dir); err == nil {
		_ = unix.Syncfs(int(f.Fd())) // only timings depend on it
		f.Close()
	}
}
