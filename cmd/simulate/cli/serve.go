package cli

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"interleave/cmd/site"
	"interleave/internal/base/atomicfile"
	"interleave/internal/base/exit"
	"interleave/internal/experiment/pool"
)

// pageAddress is where the page is on this machine, and what links begin with that are
// made for nobody in particular.
const pageAddress = "127.0.0.1:2357"

func (a *app) serveCommand() *cobra.Command {
	var out, listen string
	c := &cobra.Command{
		Use:   "serve",
		Short: "Serve the web UI",
		Long: "Serve the web UI and open it in a browser. Simulations run in the browser as\n" +
			"WebAssembly; the server only serves static files. Use --out to write these\n" +
			"files for another web server.",
		Args: noArgs,
	}
	c.Flags().StringVar(&listen, "listen", pageAddress, "`address` to listen on; 0.0.0.0:2357 accepts remote connections")
	textVar(c.Flags(), &out, "out", "a directory", "write the static files to this `directory` and exit")
	c.RunE = func(c *cobra.Command, _ []string) error {
		if err := a.checkExtensionsForSite(); err != nil {
			return err
		}
		if out != "" {
			if c.Flags().Changed("listen") {
				return badf("listen: cannot be combined with --out")
			}
			return a.writeSite(c.Context(), out)
		}
		return a.serve(c.Context(), listen)
	}
	return c
}

func (a *app) siteFiles(ctx context.Context) (map[string][]byte, error) {
	a.patience.Store(int64(pool.Grace)) // an interrupted build removes its temporary files
	if a.interactive() {
		note := time.AfterFunc(3*time.Second, func() {
			fmt.Fprintln(a.err, "simulate: building the web UI; the first build takes a minute or two")
		})
		defer note.Stop()
	}
	files, err := site.Files(ctx)
	if ctx.Err() != nil {
		return nil, exit.Interrupted("interrupted")
	}
	if err != nil {
		return nil, fmt.Errorf("serve: %w", err)
	}
	return files, nil
}

// writeSite writes the files of the page. The one that names the others is the last.
func (a *app) writeSite(ctx context.Context, dir string) error {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return badf("out: %w", err)
	}
	files, err := a.siteFiles(ctx)
	if err != nil {
		return err
	}
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(files)), func(name string) bool { return name == "index.html" })
	size := 0
	for _, name := range append(names, "index.html") {
		if err := atomicfile.Write(filepath.Join(dir, name), atomicfile.OwnPart, string(files[name])); err != nil {
			return fmt.Errorf("out: %w", err)
		}
		size += len(files[name])
	}
	fmt.Fprintf(a.out, "Wrote the web UI to %s (%d static files, %.1f MB).\n", dir, len(files), float64(size)/1e6)
	return nil
}

// serve hands out the page until the command is interrupted, which is its regular end.
func (a *app) serve(ctx context.Context, address string) error {
	listener, err := new(net.ListenConfig).Listen(ctx, "tcp", address)
	if err != nil {
		return badf("listen: %w: want a free address, such as 127.0.0.1:0", err)
	}
	defer listener.Close()
	files, err := a.siteFiles(ctx)
	if err != nil {
		return err
	}
	server := &http.Server{Handler: site.Handler(files), ReadHeaderTimeout: 10 * time.Second}
	go func() {
		<-ctx.Done()
		server.Close()
	}()
	url := "http://" + listener.Addr().String() + "/"
	fmt.Fprintf(a.out, "Serving the web UI at %s (Ctrl-C to stop)\n", url)
	if a.interactive() {
		openBrowser(url)
	}
	if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return fmt.Errorf("serve: %w", err)
	}
	return nil
}

// interactive reports whether standard error is a terminal.
func (a *app) interactive() bool {
	f, ok := a.err.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// openBrowser shows the page. Where there is no browser, the address has been printed.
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
