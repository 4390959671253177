package cli

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/exec"
	"runtime"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"interleave/cmd/internal/nativeworker"
	"interleave/cmd/internal/site"
	"interleave/internal/base/console"
	"interleave/internal/base/process"
	"interleave/internal/base/protofile"
	"interleave/internal/base/registry"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// defaultWebAddress is the default address of simulate serve, and of the links that --print-link prints.
const defaultWebAddress = "127.0.0.1:2357"

const everyoneFlag = "trust-local-users"

// serveCommand implements simulate serve.
type serveCommand struct {
	env      *environment
	listen   string
	out      string
	everyone bool
}

func newServeCommand(env *environment) *cobra.Command {
	cmd := &serveCommand{env: env}
	c := &cobra.Command{
		Use:   "serve",
		Short: "Serve the web UI",
		Long: "Serve the web UI and open it in a browser. On a loopback address, your\n" +
			"simulations run in worker processes of this program, which cannot open files.\n" +
			"Other users and machines get the static site, which simulates in their browser\n" +
			"and has only the built-in protocols. On Windows, everyone gets that site. Use\n" +
			"--out to write it for another web server.\n\n" +
			"With --protocol, the web UI tests your files and steps through their failures.\n" +
			"Saving a file updates every view.",
		Args: noArgs,
		RunE: cmd.run,
	}
	c.Flags().StringVar(&cmd.listen, "listen", defaultWebAddress, "`address` to listen on; 0.0.0.0:2357 accepts remote connections")
	c.Flags().StringSlice("protocol", nil, "add the protocols in these `files`, which run with your rights")
	protocolFileVar(c)
	c.Flags().BoolVar(&cmd.everyone, everyoneFlag, false, "give every user of this machine your workers and the source of your files; a Windows browser needs this under WSL")
	outputVar(c, &cmd.out, "out", directoryOutput, "write the static files to this `directory` and exit")
	return c
}

func (cmd *serveCommand) run(c *cobra.Command, _ []string) error {
	cmd.env.setGracePeriod(pool.Grace) // An interrupted build must remove its temporary files.
	if err := cmd.checkProtocolFiles(c); err != nil {
		return err
	}
	if cmd.out != "" {
		if c.Flags().Changed("listen") {
			return badf("listen: cannot be combined with --out")
		}
		return cmd.writeSite(c.Context())
	}
	return cmd.serve(c.Context())
}

// checkProtocolFiles rejects files that the web UI could not run.
func (cmd *serveCommand) checkProtocolFiles(c *cobra.Command) error {
	for _, name := range protocolsGiven(c) {
		if _, err := spec.ProtocolNamed(name); err != nil {
			return bad(err)
		}
		if protofile.Find(name) == nil {
			cmd.env.note("--protocol " + name + " has no effect: the flag only adds files, and the web UI has this protocol already")
		}
	}
	switch files := protofile.Loaded(); {
	case len(files) == 0:
		return nil
	case cmd.out != "":
		return badf("protocol: %s cannot run in a browser, and %s: want no --out", files[0].Path, webUILimit)
	case !process.CanConfine:
		return badf("protocol: %s", noWorkersNote(process.CanConfine, registry.Extensions()))
	default:
		return nil
	}
}

// buildSite returns the static files of the web UI, by name. It calls building if the executable does not contain
// them, so that they have to be compiled.
func (cmd *serveCommand) buildSite(ctx context.Context, building func()) (files map[string][]byte, err error) {
	if err := checkExtensionsForStaticSite(cmd.env); err != nil {
		return nil, err
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		files, err = site.Files(ctx)
	}()
	select {
	case <-done:
	case <-time.After(buildingNoteDelay):
		building()
		<-done
	}
	if ctx.Err() != nil {
		return nil, errInterrupted
	}
	if err != nil {
		return nil, fmt.Errorf("serve: %w", err)
	}
	if text := site.Missing(files); text != "" {
		cmd.env.note(text)
	}
	return files, nil
}

// buildingNoteDelay lets even a slow machine read a site that the executable contains.
const buildingNoteDelay = 2 * time.Second

const buildingNote = "building the static web UI; the first build takes a minute or two"

// noWorkersNote explains why the web UI lacks the program's extensions on this system, or returns "" if it need not.
func noWorkersNote(canConfine bool, extensions []registry.Extension) string {
	if canConfine || len(extensions) == 0 {
		return ""
	}
	return "on Windows, the web UI cannot run your own protocols or workloads, because this program cannot keep a link from " +
		"opening your files there: use run --html FILE for a report with timelines, or build and serve under WSL"
}

// writeSite implements --out.
func (cmd *serveCommand) writeSite(ctx context.Context) error {
	if err := os.MkdirAll(cmd.out, 0o777); err != nil {
		return badf("out: %w", err)
	}
	files, err := cmd.buildSite(ctx, func() { cmd.env.note(buildingNote) })
	if err != nil {
		return err
	}
	return saveSite(cmd.env, cmd.out, files)
}

// serve serves the web UI until the command is interrupted, which is not an error.
func (cmd *serveCommand) serve(ctx context.Context) error {
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", cmd.listen)
	if err != nil {
		return badf("listen: %w: want a free address, such as 127.0.0.1:0", err)
	}
	defer listener.Close()
	ctx, cancel := context.WithCancel(ctx)
	static := &staticSite{}
	defer static.wait()
	defer cancel()
	url := "http://" + listener.Addr().String() + "/" + firstView()
	open := sync.OnceFunc(func() {
		if cmd.interactive() {
			openBrowser(url)
		}
	})

	// On any other address, a container's port forwarding can make a remote visitor look local.
	native := process.CanConfine && listener.Addr().(*net.TCPAddr).IP.IsLoopback() && cmd.canStartWorkers()
	var handler http.Handler = static
	if native {
		static.build = func() (map[string][]byte, error) {
			files, err := cmd.buildSite(ctx, func() { cmd.env.note("for the editor or another visitor, " + buildingNote) })
			if err != nil && ctx.Err() == nil {
				cmd.env.note("only you can use the web UI: " + err.Error())
			}
			return files, err
		}
		if handler, err = site.NativeHandler(static); err != nil {
			return fmt.Errorf("serve: %w", err)
		}
	} else {
		if text := noWorkersNote(process.CanConfine, registry.Extensions()); text != "" {
			cmd.env.note(text)
		}
		static.build = func() (map[string][]byte, error) {
			return cmd.buildSite(ctx, func() {
				cmd.env.note(buildingNote)
				cmd.env.note(url + " will show the web UI when it is built")
				open()
			})
		}
	}
	server := &http.Server{Handler: handler, ReadHeaderTimeout: 10 * time.Second, BaseContext: func(net.Listener) context.Context { return ctx }}
	server.ConnContext = cmd.owner().ConnContext
	defer server.Close()
	stopped := make(chan error, 1)
	go func() { stopped <- server.Serve(listener) }()
	if !native {
		<-static.start()
		if static.err != nil {
			return static.err
		}
	}
	fmt.Fprintf(cmd.env.out, "Serving the web UI at %s (Ctrl-C to stop)\n", url)
	open()
	select {
	case <-ctx.Done():
		return nil
	case err := <-stopped:
		return fmt.Errorf("serve: %w", err)
	}
}

// owner returns this process's user, who is told about the first local connection that gets no workers.
func (cmd *serveCommand) owner() nativeworker.Owner {
	var once sync.Once
	return nativeworker.Owner{UID: os.Geteuid(), Everyone: cmd.everyone, Refused: func(why error) {
		once.Do(func() {
			cmd.env.note(fmt.Sprintf("a local connection gets only the static site, because %v. If that is your browser, as under WSL, "+
				"--%s gives every user of this machine your workers and the source of your files", why, everyoneFlag))
		})
	}}
}

// firstView returns the link that tests the protocols in files, or "" if there are none.
func firstView() string {
	if protofile.Loaded() == nil {
		return ""
	}
	return "#view=protocol"
}

// canStartWorkers reports whether a confined worker can run on this system. If not, it tells the user what to do.
func (cmd *serveCommand) canStartWorkers() bool {
	err := nativeworker.Probe()
	if err == nil {
		return true
	}
	cmd.env.note("workers cannot start, so simulations will run in the browser, which is slower: " + err.Error())
	if runtime.GOOS == "linux" {
		cmd.env.note("a worker confines itself with the system calls seccomp, prctl and prlimit64; " +
			"under systemd, add them to the service's SystemCallFilter")
	}
	return false
}

// interactive reports whether standard error is a terminal.
func (cmd *serveCommand) interactive() bool {
	_, ok := console.Descriptor(cmd.env.err)
	return ok
}

// openBrowser tries to open url in a browser. Failure is ignored, because the URL has been printed.
func openBrowser(url string) {
	var command *exec.Cmd
	switch runtime.GOOS {
	case "darwin":
		command = exec.Command("open", url)
	case "windows":
		command = exec.Command("rundll32", "url.dll,FileProtocolHandler", url)
	default:
		command = exec.Command("xdg-open", url)
	}
	if command.Start() == nil {
		go func() { _ = command.Wait() }()
	}
}
