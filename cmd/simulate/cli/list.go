package cli

import (
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"interleave/course/assignment"
	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/internal/base/protofile"
	"interleave/reports/result"
)

// listing is one kind of thing that simulate list describes.
type listing struct {
	name  string
	usage string // shows how to select an item
	items func() []item
	// overview writes the items in the output of simulate list without arguments. If it is nil, their
	// names follow the usage on the same line.
	overview func(io.Writer, []item)
}

// listings are in the order of the overview.
var listings = []listing{
	{"protocols", "--protocol 2pl (see simulate list protocols, or list protocol 2pl)", protocolItems, writeFamilies},
	{"commits", "--commit", commitItems, nil},
	{"policies", "--retry, --admission-order or --param queue=age", policyItems, writeFamilies},
	{"workloads", "--workload ycsb", workloadItems, writeBriefly},
	{"distributions", "--distribution zipfian (key access)", distributionItems, writeNames},
	{"networks", "--network", networkItems, nil},
	{"faults", "--fault partition:leader0@1s+2s (see simulate list faults)", faultItems, omitItems},
	{"durations", "--think exp:2ms, or any random time (see simulate list durations)", durationItems, omitItems},
	{"experiments", "--spec", experimentItems, nil},
	{"assignments", "test --assignment", assignmentItems, nil},
	{"metrics", "--metric p99 (see simulate list metrics)", metricItems, omitItems},
	{"fields", "of a run in --format json (see simulate list fields)", fieldItems, omitItems},
}

// item is one entry of a listing.
type item struct {
	name, help string
	family     string          // The overview puts the items of a family on one line.
	details    func(io.Writer) // writes the parameters and other details; may be nil
}

func listingNames() []string {
	var names []string
	for _, l := range listings {
		names = append(names, l.name)
	}
	return names
}

// listCommand implements simulate list.
type listCommand struct {
	env   *environment
	write func(io.Writer) // writes what the arguments select
	kind  listing         // set in place of write for a protocol in a file
}

func newListCommand(env *environment) *cobra.Command {
	cmd := &listCommand{env: env}
	return &cobra.Command{
		Use:   "list [KIND [NAME]]",
		Short: "List protocols, workloads, metrics, experiments and more",
		Long: `List protocols, commit protocols (commits), policies, workloads, distributions,
networks, faults, durations, experiments, assignments, the metrics that --metric
accepts, and the fields of a JSON result. With KIND, describe each of its
entries. With NAME, show one entry in full, including its parameters, ranges and
defaults, or the file of an assignment. The name of a protocol can be its file,
which then runs with your rights.`,
		Example:   "  simulate list\n  simulate list protocols\n  simulate list protocol 2pl\n  simulate list assignment wound-wait > homework.yaml",
		ValidArgs: listingNames(),
		Args:      cmd.parseArgs,
		RunE:      cmd.run,
	}
}

func (cmd *listCommand) run(_ *cobra.Command, args []string) error {
	if cmd.write == nil { // Only executing the file tells what it declares.
		if err := loadProtocols(cmd.env, args[1:], os.Stderr); err != nil {
			return err
		}
		if err := cmd.selectItem(cmd.kind, protofile.Find(args[1]).Name); err != nil {
			return err
		}
	}
	cmd.write(cmd.env.out)
	return nil
}

// parseArgs sets write, unless the arguments name a protocol in a file.
func (cmd *listCommand) parseArgs(_ *cobra.Command, args []string) error {
	if len(args) > 2 {
		return badf("list: unexpected argument %q: want at most a kind and a name", args[2])
	}
	if len(args) == 0 {
		cmd.write = writeListOverview
		return nil
	}
	kind := strings.ToLower(args[0])
	at := slices.IndexFunc(listings, func(l listing) bool {
		return l.name == kind || l.name == kind+"s" || l.name == strings.TrimSuffix(kind, "y")+"ies"
	})
	if at < 0 {
		return unknownNameError("list", args[0], listingNames())
	}
	switch l := listings[at]; {
	case len(args) == 1:
		cmd.write = func(w io.Writer) { writeItems(w, l.items()) }
		return nil
	case l.name == "protocols" && isProtocolFile(args[1]):
		cmd.kind = l
		return nil
	case l.name == "assignments" && slices.Contains(assignment.Names(), input.Choice(args[1], assignment.Names())):
		// The output is only the file, so that it can be saved.
		cmd.write = func(w io.Writer) { _, _ = w.Write(assignment.Shipped(input.Choice(args[1], assignment.Names())).Text) }
		return nil
	case l.name == "metrics":
		return cmd.selectMetric(args[1])
	default:
		return cmd.selectItem(l, args[1])
	}
}

// selectItem selects the named item of a listing.
func (cmd *listCommand) selectItem(l listing, name string) error {
	items := l.items()
	known := itemNames(items)
	name = input.Choice(name, known)
	if !slices.Contains(known, name) {
		return unknownNameError("list "+l.name, name, known)
	}
	cmd.write = func(w io.Writer) {
		for _, i := range items {
			if i.name == name { // Policies for different decisions can share a name.
				i.write(w)
			}
		}
	}
	return nil
}

// selectMetric selects a metric, and accepts any of its spellings. It also accepts the name of a JSON
// field, with a note.
func (cmd *listCommand) selectMetric(name string) error {
	m, err := result.KnownMetrics().Parse(name)
	if err == nil {
		cmd.write = metricItem(m).write
		return nil
	}
	field, ok := fieldNamed(name)
	if !ok {
		return badf("list metrics: %w", err)
	}
	cmd.env.note(field.name + " is a JSON field, not a metric: see simulate list fields")
	cmd.write = field.write
	return nil
}

// write describes the item in full.
func (i item) write(w io.Writer) {
	describe(w, "%s: ", i.name, i.help)
	if i.details != nil {
		i.details(w)
	}
}

// writeItems writes the name and the description of each item.
func writeItems(w io.Writer, items []item) {
	widest := 0
	for _, i := range items {
		widest = max(widest, layout.Width(i.name))
	}
	for _, i := range items {
		describe(w, "  %-"+strconv.Itoa(widest)+"s  ", i.name, i.help)
	}
}

// writeListOverview summarizes every listing.
func writeListOverview(w io.Writer) {
	for _, l := range listings {
		if l.overview == nil {
			describe(w, "%s: ", l.name, l.usage+" "+strings.Join(itemNames(l.items()), ", "))
			continue
		}
		describe(w, "%s: ", l.name, l.usage)
		l.overview(w, l.items())
	}
}

// overviewTerm is the format of the first column of the overview.
const overviewTerm = "  %-18s "

// writeFamilies writes one line for each family, with the names of its items.
func writeFamilies(w io.Writer, items []item) {
	for i, first := range items {
		if slices.ContainsFunc(items[:i], func(o item) bool { return o.family == first.family }) {
			continue
		}
		var names []string
		for _, o := range items[i:] {
			if o.family == first.family {
				names = append(names, o.name)
			}
		}
		describe(w, overviewTerm, first.family, strings.Join(names, ", "))
	}
}

// writeBriefly writes one line for each item, with the first clause of its description. If that does
// not fit, it is cut at a comma.
func writeBriefly(w io.Writer, items []item) {
	for _, i := range items {
		term := fmt.Sprintf(overviewTerm, i.name)
		text := i.help
		if at := strings.IndexAny(text, ":;("); at > 0 {
			text = strings.TrimSpace(text[:at])
		}
		for layout.Width(term+text) > helpWidth && strings.Contains(text, ",") {
			text = text[:strings.LastIndexByte(text, ',')]
		}
		describe(w, "%s", term, text)
	}
}

func writeNames(w io.Writer, items []item) {
	describe(w, "%s", "  ", strings.Join(itemNames(items), ", "))
}

func omitItems(io.Writer, []item) {}

func itemNames(items []item) []string {
	var names []string
	for _, i := range items {
		names = append(names, i.name)
	}
	return names
}
