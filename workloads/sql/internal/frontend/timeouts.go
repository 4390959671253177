package frontend

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/base/message"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
)

// noLockTimeout is long enough to disable a lock_timeout that a protocol parameter has set.
const noLockTimeout = 1000 * time.Hour

func (c *commandCompiler) setLockTimeout(s *exec.Statement, n *nodes.VariableSetStmt, name string) {
	var d time.Duration
	if name == "lock_timeout" {
		d = time.Duration(c.milliseconds(n, name, 0)) * time.Millisecond
	} else if !resets(n) {
		seconds, err := strconv.ParseUint(settingValue(n), 10, 31)
		c.RefuseIf(err != nil, name, "a value of "+name+" other than a whole number of seconds")
		d = time.Duration(seconds) * time.Second
	}
	disables := d == 0 && !resets(n)
	if disables && name != "lock_timeout" && !c.db.Declared.Loading { // MariaDB then does not wait, and MySQL waits for a second.
		panic(diag.RefusalWanting(c.Find(name), name+" = 0", "at least 1, or NOWAIT in the statement"))
	}
	if disables {
		c.SettingCaveat(diag.InnoDB|diag.SQLite, zeroTimeoutCaveat, false)
	}
	s.Command = func(x *exec.Executor) {
		d := d
		if disables && x.Run.DB.ProtocolRules.TimeoutSettings && x.Run.DB.Params.Duration("lock_timeout") > 0 {
			d = noLockTimeout
		}
		x.Run.Session.SetTimeouts(n.IsLocal, func(t *exec.Timeouts) { t.Lock = d })
	}
}

func (c *commandCompiler) setDeadlockTimeout(s *exec.Statement, n *nodes.VariableSetStmt, name string) {
	ms := c.milliseconds(n, name, 1)
	s.Command = func(x *exec.Executor) {
		x.Run.CaveatIf(ms > 0 && !x.Run.DB.ProtocolRules.TimeoutSettings, "SET deadlock_timeout is ignored; only the protocol postgres has it")
		x.Run.Session.SetTimeouts(n.IsLocal, func(t *exec.Timeouts) { t.DeadlockMs = ms })
	}
}

func resets(n *nodes.VariableSetStmt) bool {
	return n.Kind == nodes.VAR_SET_DEFAULT || n.Kind == nodes.VAR_RESET
}

// milliseconds returns the value of one of PostgreSQL's timeouts, or 0 if n resets it.
func (c *commandCompiler) milliseconds(n *nodes.VariableSetStmt, name string, least float64) uint32 {
	if resets(n) {
		return 0
	}
	c.RefuseIf(n.Kind == nodes.VAR_SET_CURRENT, "from", "SET FROM CURRENT")
	if n.Args.Len() > 1 {
		c.Fail(diag.InvalidParameter, name, "SET %s takes only one argument", name)
	}
	ms, ok := parseMilliseconds(settingValue(n))
	if !ok || ms < least || ms > math.MaxInt32 {
		if c.db.dialect.ExecutionRules().ConvertsImplicitly { // the server may accept it
			c.Unsupported(name, "a timeout other than a number of ms, s, min or h")
		}
		c.Fail(diag.InvalidParameter, name, "invalid value for parameter %q: %q: want %v to %d ms, in us, ms, s, min, h or d",
			name, settingValue(n), least, math.MaxInt32)
	}
	return uint32(ms)
}

type timeUnit struct {
	name string
	ms   float64
}

var (
	timeoutUnits  = []timeUnit{{"us", 0.001}, {"ms", 1}, {"s", 1000}, {"min", 60_000}, {"h", 3_600_000}, {"d", 86_400_000}}
	timeoutSyntax = regexp.MustCompile(`^\s*([-+]?(?:0[xX][[:xdigit:]]+|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?))\s*([a-z]*)\s*$`)
)

// parseMilliseconds reads a number with an optional unit. As in PostgreSQL, an integer may be octal or
// hexadecimal, and a fraction is rounded to the next smaller unit and then to milliseconds.
func parseMilliseconds(text string) (float64, bool) {
	parts := timeoutSyntax.FindStringSubmatch(text)
	if parts == nil {
		return 0, false
	}
	whole, err := strconv.ParseInt(parts[1], 0, 64)
	ms := float64(whole)
	if err != nil && strings.ContainsAny(parts[1], ".eE") {
		ms, err = strconv.ParseFloat(parts[1], 64)
	}
	unit := slices.IndexFunc(timeoutUnits, func(u timeUnit) bool { return u.name == parts[2] })
	if unit >= 0 {
		ms = float64(ms * timeoutUnits[unit].ms)
	}
	if unit > 0 {
		smaller := timeoutUnits[unit-1].ms
		ms = float64(math.RoundToEven(ms/smaller) * smaller)
	}
	return math.RoundToEven(ms), err == nil && (unit >= 0 || parts[2] == "")
}

var zeroTimeoutCaveat = message.Sprintf("a lock timeout of 0 selects the protocol's timeout (%v)", message.Setting("param"))
