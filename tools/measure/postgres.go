package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"time"

	"interleave/nodes"
	"interleave/nodes/storage"
	"interleave/sim/spec"
	"interleave/txnproto"
)

var postgresSystem = system{
	name: "postgres", protocols: []string{"2pl-nowait", "2pl-timeout", "postgres"},
	topology:  map[string]string{"shards": "3", "machines": "3", "replication": "none"},
	check:     func(run *spec.Run) error { _, err := lockPolicyOf(run); return err },
	installed: installedPostgres, start: startPostgres,
}

// postgresFor returns the deployment for the settings: three servers, or one under --shards 1.
func postgresFor(settings *spec.Spec) (*system, error) {
	s := postgresSystem
	if settings.Texts("shards") == nil {
		return &s, nil
	}
	shards := settings.Get("shards")
	if shards != "1" && shards != "3" {
		return nil, fmt.Errorf("shards: %s cannot be measured on postgres: want 1 or 3", shards)
	}
	s.topology = map[string]string{"shards": shards, "machines": shards, "replication": "none"}
	return &s, nil
}

// lockPolicy is how transactions use the server's row locks to follow a protocol.
type lockPolicy struct {
	locksReads      bool                 // FOR SHARE
	nowait          bool                 // NOWAIT
	refusal         txnproto.AbortReason // the protocol's name for a failure of NOWAIT
	lockTimeout     time.Duration        // 0: none
	deadlockTimeout time.Duration
	isolation       string // the value of isolationParam
}

// isolationParam is a setting of the server, and a parameter of the protocol postgres.
const isolationParam = "default_transaction_isolation"

// longestTimeout is about the most that the server's settings accept.
const longestTimeout = 24 * 24 * time.Hour

func lockPolicyOf(run *spec.Run) (lockPolicy, error) {
	params, err := run.Design().Params()
	if err != nil {
		return lockPolicy{}, err
	}
	p := lockPolicy{
		locksReads: true, nowait: run.WorkloadParam["wait"] == "nowait", refusal: txnproto.CannotLock,
		deadlockTimeout: longestTimeout, isolation: "read committed",
	}
	var used []string
	switch run.Protocol {
	case "2pl-nowait":
		if !p.nowait {
			p.nowait, p.refusal = true, txnproto.NoWait
		}
	case "2pl-timeout":
		p.lockTimeout, used = params.Duration("lock-timeout"), []string{"lock-timeout"}
	case "postgres":
		p.locksReads, p.lockTimeout, p.deadlockTimeout = false, params.Duration("lock_timeout"), params.Duration("deadlock_timeout")
		used = []string{"lock_timeout", "deadlock_timeout"}
	}
	protocol, _ := txnproto.ProtocolNamed(run.Protocol) // ProtocolParams has found it
	for _, param := range protocol.Params {
		name := param.Name
		switch value, given := run.Param[run.Protocol+"."+name]; {
		case !given:
		case name == isolationParam && value != param.Default:
			// Independent servers share no snapshot. At serializable COMMIT can fail, which the clients do not retry.
			if value != "repeatable read" || run.Shards > 1 {
				return p, fmt.Errorf("param: %s=%s cannot be measured: want read committed, or repeatable read with --shards 1", name, value)
			}
			p.isolation = value
		case slices.Contains(used, name):
			if d := params.Duration(name); d%time.Millisecond != 0 || d > longestTimeout {
				return p, fmt.Errorf("param: %s=%s cannot be measured: want whole milliseconds, up to %v", name, value, longestTimeout)
			}
		case value != param.Default:
			return p, fmt.Errorf("param: %s=%s cannot be measured: want its default, %s", name, value, param.Default)
		}
	}
	detectsDeadlocks := run.Protocol == "postgres" && run.Shards == 1
	if !p.nowait && p.lockTimeout == 0 && !detectsDeadlocks {
		return p, fmt.Errorf("param: %s=0s cannot be measured, because no server detects a deadlock across shards: want a timeout such as --param %[1]s=500ms, --workload-param wait=nowait, or --protocol postgres --shards 1", used[0])
	}
	// After deadlock_timeout, the model also finds cycles that span shards. Independent servers do not.
	if !p.nowait && run.Shards > 1 && p.deadlockTimeout < p.lockTimeout {
		return p, fmt.Errorf("param: deadlock_timeout=%v cannot be measured, because only the model detects a deadlock across shards: want at least lock_timeout (%v), or --shards 1", p.deadlockTimeout, p.lockTimeout)
	}
	return p, nil
}

// postgresPrograms returns the directory of the server's programs.
func postgresPrograms() (string, error) {
	candidates, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb")
	if onPath, err := exec.LookPath("initdb"); err == nil {
		candidates = append(candidates, onPath)
	}
	for _, initdb := range slices.Backward(candidates) {
		if _, err := os.Stat(filepath.Join(filepath.Dir(initdb), "postgres")); err == nil {
			return filepath.Dir(initdb), nil
		}
	}
	return "", errors.New("initdb and postgres were not found; on Debian: apt-get install postgresql")
}

func installedPostgres() (string, error) {
	programs, err := postgresPrograms()
	if err != nil {
		return "", err
	}
	out, err := exec.Command(filepath.Join(programs, "postgres"), "--version").Output()
	version, _, _ := strings.Cut(strings.TrimSpace(strings.TrimPrefix(string(out), "postgres (PostgreSQL)")), " ")
	return "PostgreSQL " + version, err
}

// postgresCluster is one independent server for each shard. The servers and their proxies listen on
// sockets in a private directory.
type postgresCluster struct {
	run       *spec.Run
	workload  txnproto.Workload
	placement nodes.Placement
	policy    lockPolicy
	servers   []*process
	sockets   []string // of the proxies, by shard
}

func startPostgres(ctx context.Context, dir string, n *network, run *spec.Run, w txnproto.Workload) (cluster, error) {
	placement, badPlacement := storage.Place(w, run.Placement, run.Shards)
	policy, badPolicy := lockPolicyOf(run)
	c := &postgresCluster{run: run, workload: w, placement: placement, policy: policy}
	err := cmp.Or(badPlacement, badPolicy)
	if err == nil {
		err = c.start(ctx, dir, n, run)
	}
	if err != nil {
		c.stop()
		return nil, err
	}
	return c, nil
}

func (c *postgresCluster) start(ctx context.Context, dir string, n *network, run *spec.Run) error {
	programs, err := postgresPrograms()
	if err != nil {
		return err
	}
	owner, err := serverAccount(dir)
	if err != nil {
		return err
	}
	complete := func(name string, args ...string) error {
		p, err := startProcess(exec.Command(name, args...), filepath.Join(dir, "setup.log"), syscall.SIGQUIT, owner)
		if err != nil {
			return err
		}
		if <-p.exited; !p.cmd.ProcessState.Success() {
			return p.failure()
		}
		return ctx.Err()
	}
	if err := complete(filepath.Join(programs, "initdb"), "--pgdata=template", "--auth=trust", "--username=postgres", "--no-sync"); err != nil {
		return err
	}
	for shard := range txnproto.ShardID(run.Shards) {
		data := filepath.Join(dir, shard.String())
		if err := complete("cp", "-a", "template", data); err != nil {
			return err
		}
		connections := strconv.Itoa(run.Clients + 10)
		server, err := startProcess(exec.Command(filepath.Join(programs, "postgres"), "-D", data, "-k", data, "--listen_addresses=", "--log_min_messages=fatal",
			"--max_connections="+connections, "--max_prepared_transactions="+connections, "--"+isolationParam+"="+c.policy.isolation,
			fmt.Sprint("--lock_timeout=", c.policy.lockTimeout.Milliseconds()), fmt.Sprint("--deadlock_timeout=", max(c.policy.deadlockTimeout.Milliseconds(), 1)),
		), data+".log", syscall.SIGQUIT, owner)
		if err != nil {
			return err
		}
		c.servers = append(c.servers, server)
		socket, err := n.proxy("unix", data+".proxy", filepath.Join(data, ".s.PGSQL.5432"))
		if err != nil {
			return err
		}
		c.sockets = append(c.sockets, socket)
	}
	for shard := range txnproto.ShardID(run.Shards) {
		if err := c.load(ctx, shard); err != nil {
			return err
		}
	}
	return nil
}

// serverAccount gives dir to the user postgres if this is root, which the server refuses to run as.
func serverAccount(dir string) (*syscall.Credential, error) {
	if os.Geteuid() != 0 {
		return nil, nil
	}
	account, err := user.Lookup("postgres")
	if err != nil {
		return nil, fmt.Errorf("the server cannot run as root: %w", err)
	}
	uid, badUser := strconv.Atoi(account.Uid)
	gid, badGroup := strconv.Atoi(account.Gid)
	if err := cmp.Or(badUser, badGroup); err != nil {
		return nil, err
	}
	return &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}, os.Chown(dir, uid, gid)
}

func (c *postgresCluster) load(ctx context.Context, shard txnproto.ShardID) error {
	var conn *postgresConn
	if err := await(ctx, c.servers, func(context.Context) (err error) {
		conn, err = dialPostgres(ctx, c.sockets[shard])
		return err
	}); err != nil {
		return err
	}
	defer conn.close()
	conn.queue("create table rows (key bigint primary key, value bytea not null, version bigint not null) with (fillfactor = 50)")
	conn.queue("alter table rows alter value set storage external") // the padding would compress to nothing
	for k := range txnproto.Key(c.workload.InitialKeys()) {
		if c.placement.ShardOf(k) == shard {
			conn.queue("insert into rows values ($1, $2, 0)", encodeKey(k), encodeValue(c.workload.Initial(k), c.workload.ValueBytes()))
		}
		if k%1000 == 0 {
			if _, err := conn.roundTrip(); err != nil {
				return err
			}
		}
	}
	_, err := conn.roundTrip()
	return err
}

func (c *postgresCluster) rows(ctx context.Context) (rows []txnproto.Row, _ error) {
	for _, socket := range c.sockets {
		conn, err := dialPostgres(ctx, socket)
		if err != nil {
			return nil, err
		}
		conn.queue("select key, value, version from rows")
		found, err := conn.roundTrip()
		if conn.close(); err != nil {
			return nil, err
		}
		rows = append(rows, found...)
	}
	slices.SortFunc(rows, func(a, b txnproto.Row) int { return cmp.Compare(a.Key, b.Key) })
	return rows, nil
}

func (c *postgresCluster) firstLeader() *process { return c.servers[0] }

func (c *postgresCluster) stop() {
	for _, server := range c.servers {
		server.stop()
	}
}
