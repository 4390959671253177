package cli

import (
	"errors"
	"io/fs"
	"net"
	"net/netip"
	"os"
	"regexp"
	"runtime"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"interleave/experiments/realcluster/node"
	"interleave/experiments/realcluster/transport"
)

// stopGrace lets nodes stop and remove their files after an interrupt.
var stopGrace = node.StopLimit + reportGrace

const (
	joinName    = "join"
	maxKeyBytes = 4096
	keyValues   = "a file with a random secret, or - for standard input"
	hostValues  = "a host name or an IP address that the other nodes can reach, without a port"
)

// joinCommand implements simulate join.
type joinCommand struct {
	env     *environment
	keyFile string
	seconds int
	options node.Options
}

func newJoinCommand(env *environment) *cobra.Command {
	cmd := &joinCommand{env: env, seconds: 60}
	c := &cobra.Command{
		Use:   joinName + " HOST:PORT",
		Short: "Serve as a node of simulate measure --listen",
		Long: `Join the measurement that waits at HOST:PORT, and host its shards until it
ends. Run the same command on every machine, with a copy of the same executable
and of the key file. The nodes also connect to each other, at the addresses
from which they reach HOST, unless --advertise gives another. The exit code is 1
if the measurement fails.`,
		Example: `  simulate join head:7000 --key cluster.key --data-dir /mnt/ssd
  ssh node1 ./simulate join head:7000 --key - < cluster.key`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 1 {
				return badf("address: found %s: want one, the HOST:PORT of simulate measure --listen", plural(len(args), "argument"))
			}
			return checkAddress("address", args[0])
		},
		RunE: cmd.run,
	}
	inputVar(c, &cmd.keyFile, "key", keyValues, "the key `file` of the measurement, or - for standard input")
	dataDirVar(c, &cmd.options.Dir)
	textVar(c, &cmd.options.Advertise, "advertise", hostValues, "tell the other nodes to connect to this `host`; for a name or a forwarded address, the node listens on all interfaces")
	countVar(c, &cmd.options.Port, "port", 0, 65535, "listen for the other nodes on this `port`; 0 = any free one")
	countVar(c, &cmd.seconds, "wait", 0, 86400, "keep trying for this many `seconds` if the measurement has not started yet")
	inheritedVar(c)
	return c
}

func (cmd *joinCommand) run(c *cobra.Command, args []string) (err error) {
	o := cmd.options
	o.Address, o.Wait = args[0], time.Duration(cmd.seconds)*time.Second
	if o.Advertise != "" && !isHost(o.Advertise) {
		return badf("advertise: %q is not allowed: want %s", o.Advertise, hostValues)
	}
	if o.Key, err = readKey(cmd.env, cmd.keyFile); err != nil {
		return err
	}
	if err := checkDataDir(o.Dir); err != nil {
		return err
	}
	if o.Build, err = buildID(); err != nil {
		return err
	}
	cmd.env.setGracePeriod(stopGrace)
	err = node.Join(c.Context(), o)
	if c.Context().Err() != nil {
		return errInterrupted
	}
	return err
}

func dataDirVar(c *cobra.Command, dir *string) {
	outputVar(c, dir, "data-dir", directoryOutput, "keep the Raft logs and other temporary files in this `directory`, whose disk is then measured (default: the system's temporary directory)")
}

func checkDataDir(dir string) error {
	if info, err := os.Stat(dir); dir != "" && (err != nil || !info.IsDir()) {
		return badf("data-dir: %s is not a directory: want one that exists", dir)
	}
	return nil
}

func checkAddress(field, address string) error {
	_, port, _ := net.SplitHostPort(address)
	if _, err := strconv.ParseUint(port, 10, 16); err != nil {
		return badf("%s: %q is not allowed: want HOST:PORT, with a port up to 65535", field, address)
	}
	return nil
}

// isHost reports whether text has the form of one machine's name or IP address.
func isHost(text string) bool {
	if ip, err := netip.ParseAddr(text); err == nil {
		return !ip.IsUnspecified() && !ip.IsMulticast()
	}
	return regexp.MustCompile(`^\w[\w.-]*$`).MatchString(text)
}

// readKey reads the secret that the processes of a measurement share.
func readKey(env *environment, file string) (*transport.Key, error) {
	if file == "" {
		return nil, badf("key: missing: want --key FILE, which simulate measure --listen creates if it does not exist")
	}
	text, err := readInput(file, env.in, maxKeyBytes)
	if err != nil {
		return nil, badf("key: %w", err)
	}
	key, err := transport.NewKey(string(text))
	if err != nil {
		return nil, badf("key: %s: %w", file, err)
	}
	// Windows has no such permission bits.
	if info, err := os.Stat(file); err == nil && info.Mode().IsRegular() && info.Mode()&0o044 != 0 && runtime.GOOS != "windows" {
		env.note("other users can read the key " + file + ": restrict it with chmod 600")
	}
	return key, nil
}

// createKey writes a new secret to a file that does not exist yet.
func createKey(env *environment, file string) error {
	if _, err := os.Lstat(file); file == "" || file == "-" || !errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	f, err := os.OpenFile(file, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return badf("key: %w", err)
	}
	_, err = f.WriteString(transport.NewSecret() + "\n")
	if err = errors.Join(err, f.Close()); err != nil {
		_ = os.Remove(file) // The first error is the one to report.
		return badf("key: %w", err)
	}
	env.note("wrote a new key to " + file)
	return nil
}
