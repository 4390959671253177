package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"
	"google.golang.org/grpc/credentials/insecure"

	"interleave/internal/kernel/fault"
	"interleave/sim/spec"
	"interleave/txnproto"
)

var etcdSystem = system{
	name: "etcd", protocols: []string{"etcd"},
	topology: map[string]string{"shards": "1", "replicas": "3", "machines": "3", "replication": "raft"},
	check:    checkEtcd, installed: installedEtcd, start: startEtcd,
}

func checkEtcd(run *spec.Run) error {
	plan, err := run.Faults().Plan()
	if err != nil || len(plan) == 0 {
		return err
	}
	f := plan[0]
	role := f.A[0].Role
	if len(plan) > 1 || len(f.A) > 1 || f.Kind.Name != "kill" && f.Kind.Name != "pause" || role != fault.RoleLeader && role != fault.RoleFollower {
		return fmt.Errorf("fault: %s cannot be measured: want one kill or pause of leader0 or follower0, such as kill:leader0@5s", run.Fault)
	}
	if f.At >= run.Duration {
		return fmt.Errorf("fault: %s would not start: want a time before the end of the run, at %v", run.Fault, run.Duration)
	}
	if params, _ := run.Design().Params(); params.Choice("client") == "stm" {
		return errors.New("fault: cannot be measured with etcd.client=stm, which never learns the outcome of a commit that fails: want etcd.client=txn")
	}
	return nil
}

func installedEtcd() (string, error) {
	out, err := exec.Command("etcd", "--version").Output()
	if err != nil {
		return "", fmt.Errorf("%w; on Debian: apt-get install etcd-server", err)
	}
	version, _, _ := strings.Cut(string(out), "\n")
	return "etcd " + strings.TrimPrefix(version, "etcd Version: "), nil
}

// etcdCluster is one Raft group on loopback. Clients and peers reach each member through proxies.
type etcdCluster struct {
	run      *spec.Run
	workload txnproto.Workload
	members  []*etcdMember
	leader   *etcdMember // at the start
	loaded   int64       // the revision of the last initial row
}

type etcdMember struct {
	name    string
	args    []string
	log     string
	process *process
	conn    *grpc.ClientConn // shared by all sessions
	kv      clientv3.KV
}

func startEtcd(ctx context.Context, dir string, n *network, run *spec.Run, w txnproto.Workload) (cluster, error) {
	c := &etcdCluster{run: run, workload: w}
	if err := c.start(ctx, dir, n); err != nil {
		c.stop()
		return nil, err
	}
	return c, nil
}

func (c *etcdCluster) start(ctx context.Context, dir string, n *network) error {
	if err := c.configure(dir, n); err != nil {
		return err
	}
	var servers []*process
	for _, m := range c.members {
		if err := m.start(); err != nil {
			return err
		}
		servers = append(servers, m.process)
	}
	if err := await(ctx, servers, func(ctx context.Context) (err error) {
		ctx, cancel := context.WithTimeout(ctx, time.Second)
		defer cancel()
		c.leader, err = c.findLeader(ctx)
		return err
	}); err != nil {
		return err
	}
	return c.load(ctx)
}

// configure chooses the members' ports, and starts their proxies.
func (c *etcdCluster) configure(dir string, n *network) error {
	var peers []string
	for i := range c.run.Replicas {
		var direct, proxied [2]string // for clients, and for peers
		for j := range direct {
			reserved, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				return err
			}
			defer reserved.Close()
			direct[j] = reserved.Addr().String()
			if proxied[j], err = n.proxy("tcp", "127.0.0.1:0", direct[j]); err != nil {
				return err
			}
		}
		// etcd's own dialer would retry on this connection, and so hide a reset from the session.
		conn, err := grpc.NewClient("passthrough:///"+proxied[0], grpc.WithNoProxy(), grpc.WithTransportCredentials(insecure.NewCredentials()),
			grpc.WithConnectParams(grpc.ConnectParams{Backoff: backoff.Config{BaseDelay: leaderPoll, Multiplier: 1, MaxDelay: leaderPoll}, MinConnectTimeout: startupLimit}))
		if err != nil {
			return err
		}
		name, timeouts := txnproto.NodeID(i).String(), c.run.Faults().Timeouts()
		c.members = append(c.members, &etcdMember{
			name: name, log: filepath.Join(dir, name+".log"), conn: conn, kv: clientv3.NewKVFromKVClient(pb.NewKVClient(conn), nil),
			args: []string{
				"--name=" + name, "--data-dir=" + filepath.Join(dir, name), "--pre-vote=true", "--logger=zap", "--log-level=error",
				"--max-txn-ops=" + strconv.Itoa(4*maxOps), "--max-request-bytes=" + strconv.Itoa(4*maxTxnBytes),
				fmt.Sprint("--election-timeout=", timeouts.Election.Milliseconds()), fmt.Sprint("--heartbeat-interval=", timeouts.Election.Milliseconds()/10),
				"--listen-client-urls=http://" + direct[0], "--advertise-client-urls=http://" + proxied[0],
				"--listen-peer-urls=http://" + direct[1], "--initial-advertise-peer-urls=http://" + proxied[1],
			},
		})
		peers = append(peers, name+"=http://"+proxied[1])
	}
	for _, m := range c.members {
		m.args = append(m.args, "--initial-cluster="+strings.Join(peers, ","), "--initial-cluster-token="+filepath.Base(dir))
	}
	return nil
}

func (m *etcdMember) start() error {
	p, err := startProcess(exec.Command("etcd", m.args...), m.log, syscall.SIGKILL, nil)
	if err == nil {
		m.process = p
	}
	return err
}

// leaderPoll is the time between two questions to a member that is not the leader.
const leaderPoll = 20 * time.Millisecond

// findLeader asks all members until one says that it leads.
func (c *etcdCluster) findLeader(ctx context.Context) (*etcdMember, error) {
	var asking sync.WaitGroup
	defer asking.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	found := make(chan *etcdMember, len(c.members))
	for _, m := range c.members {
		asking.Go(func() {
			for asks := true; asks; asks = pause(ctx, leaderPoll) {
				if s, err := pb.NewMaintenanceClient(m.conn).Status(ctx, &pb.StatusRequest{}); err == nil && s.Leader == s.Header.MemberId {
					found <- m
					return
				}
			}
		})
	}
	select {
	case m := <-found:
		return m, nil
	case <-ctx.Done():
		return nil, fmt.Errorf("etcd has no leader: %w", context.Cause(ctx))
	}
}

const rowPrefix = "row/"

func etcdKey(k txnproto.Key) string { return fmt.Sprintf("%s%012d", rowPrefix, uint64(k)) }

func (c *etcdCluster) encode(v txnproto.Value) string {
	return string(encodeValue(v, c.workload.ValueBytes()))
}

// row converts a key's value and mod revision.
func (c *etcdCluster) row(k txnproto.Key, value []byte, revision int64) (txnproto.Row, error) {
	v, err := decodeValue(value)
	if revision <= c.loaded {
		revision = 0
	}
	return txnproto.Row{Key: k, Value: v, Version: txnproto.Version(revision), Exists: true}, err
}

// rowsPerRequest is the batch size for loading and listing rows.
func (c *etcdCluster) rowsPerRequest() int { return min(maxOps, maxTxnBytes/c.workload.ValueBytes()) }

func (c *etcdCluster) load(ctx context.Context) error {
	var puts []clientv3.Op
	for k, end := txnproto.Key(0), txnproto.Key(c.workload.InitialKeys()); k < end; k++ {
		if puts = append(puts, clientv3.OpPut(etcdKey(k), c.encode(c.workload.Initial(k)))); len(puts) < c.rowsPerRequest() && k+1 < end {
			continue
		}
		done, err := c.leader.kv.Txn(ctx).Then(puts...).Commit()
		if err != nil {
			return fmt.Errorf("load the rows: %w", err)
		}
		c.loaded, puts = done.Header.Revision, nil
	}
	return nil
}

func (c *etcdCluster) rows(ctx context.Context) (rows []txnproto.Row, _ error) {
	leader, err := c.findLeader(ctx)
	if err != nil {
		return nil, err
	}
	for from := txnproto.Key(0); ; from = rows[len(rows)-1].Key + 1 {
		page, err := leader.kv.Get(ctx, etcdKey(from), clientv3.WithRange(clientv3.GetPrefixRangeEnd(rowPrefix)), clientv3.WithLimit(int64(c.rowsPerRequest())))
		if err != nil {
			return nil, err
		}
		for _, kv := range page.Kvs {
			k, badKey := strconv.ParseUint(strings.TrimPrefix(string(kv.Key), rowPrefix), 10, 64)
			row, badValue := c.row(txnproto.Key(k), kv.Value, kv.ModRevision)
			if err := errors.Join(badKey, badValue); err != nil {
				return nil, err
			}
			rows = append(rows, row)
		}
		if !page.More {
			return rows, nil
		}
	}
}

// inject implements faultInjector.
func (c *etcdCluster) inject(f fault.Fault) (string, func() error) {
	m := c.leader
	for i := 0; f.A[0].Role == fault.RoleFollower && m == c.leader; i++ {
		m = c.members[i]
	}
	if f.Kind.Name == "kill" {
		m.process.stop()
		return m.name, m.start
	}
	m.process.signal(syscall.SIGSTOP)
	return m.name, func() error { m.process.signal(syscall.SIGCONT); return nil }
}

func (c *etcdCluster) firstLeader() *process { return c.leader.process }

func (c *etcdCluster) stop() {
	for _, m := range c.members {
		m.conn.Close()
		if m.process != nil {
			m.process.stop()
		}
	}
}
