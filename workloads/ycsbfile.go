package workloads

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/input"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// YCSBFile is what a property file of YCSB's (the workloads/workloada of its
// distribution, and those written like it) says, in terms of this project.
//
// YCSB runs one operation a transaction, a read-modify-write, which reads and then writes,
// being one. So does what is read here: Params has ops=1, or go-ycsb's batch.size. The caller lays settings of its own over Params, such as more
// operations, and makes the workload with New.
type YCSBFile struct {
	// Params are the parameters of the workload "ycsb" that the file sets,
	// YCSB's own defaults included.
	Params map[string]string
	// Requests is the operationcount, Clients the threadcount and Rate the target per second;
	// 0 where the file does not say. With batch.size, Requests and Rate count batches.
	Requests, Clients, Rate int
	// Notes say what in the file has no effect here, in order of line.
	Notes []Note
}

// Note is a remark on a line of a file.
type Note struct {
	Line int // 0: of the whole file
	Text string
}

// In returns the remark with its place in the file of that name.
func (n Note) In(file string) string {
	if n.Line > 0 {
		file += ":" + strconv.Itoa(n.Line)
	}
	return file + ": " + n.Text
}

// maxYCSBBytes limits the bytes of a YCSB property file.
const maxYCSBBytes = 1 << 20

// LoadYCSB reads the property file at path.
func LoadYCSB(path string) (*YCSBFile, error) {
	text, err := input.ReadFile(path, maxYCSBBytes)
	if err != nil {
		return nil, err
	}
	return ParseYCSB(path, string(text))
}

// ParseYCSB reads the text of a property file. name is the file's, for errors,
// which have the form name:line: and tell the property, its value and what is
// allowed. A property that is misspelled, or asks for something that the simulator
// does not do, is an error; one that is ignored or approximated is a note.
func ParseYCSB(name, text string) (*YCSBFile, error) {
	decoded, err := input.Read(name, strings.NewReader(text), maxYCSBBytes)
	if err != nil {
		return nil, err
	}
	props, err := parseProperties(input.Plain(string(decoded)))
	if err != nil {
		return nil, fmt.Errorf("%s:%w", name, err)
	}
	r := ycsbReader{file: &YCSBFile{Params: map[string]string{"ops": "1"}}, seen: map[string]property{}}
	for _, p := range props {
		if old, twice := r.seen[p.name]; twice {
			r.note(p, fmt.Sprintf("%s is also set on line %d; the last value is used", p.name, old.line))
		}
		r.seen[p.name] = p
	}
	for _, p := range props {
		if r.seen[p.name] != p {
			continue
		}
		if err := r.property(p); err != nil {
			return nil, fmt.Errorf("%s:%d: %w", name, p.line, err)
		}
	}
	if len(props) > 0 && !slices.ContainsFunc(props, func(p property) bool { return slices.Contains(ycsbModelled, p.name) }) {
		return nil, fmt.Errorf("%s: no workload properties found: want at least one, such as recordcount or readproportion", name)
	}
	if len(props) == 0 {
		r.note(property{}, "the file has no properties: YCSB's defaults apply")
	}
	if line, err := r.finish(); err != nil {
		return nil, fmt.Errorf("%s:%d: %w", name, line, err)
	}
	return r.file, nil
}

// ycsbReader gathers the properties of one file.
type ycsbReader struct {
	file *YCSBFile
	seen map[string]property
}

func (r *ycsbReader) note(p property, text string) {
	r.file.Notes = append(r.file.Notes, Note{p.line, text})
}

// ycsbShares are the properties that share out the operations, with YCSB's defaults.
var ycsbShares = []struct {
	property string
	kind     txnproto.OpKind
	value    float64
}{
	{"readproportion", txnproto.Read, 0.95},
	{"updateproportion", txnproto.Write, 0.05},
	{"insertproportion", txnproto.Insert, 0},
	{"scanproportion", txnproto.Scan, 0},
	{"readmodifywriteproportion", txnproto.Modify, 0},
}

// ycsbDistributions maps the values of requestdistribution to choosers.
var ycsbDistributions = map[string]string{
	"uniform": "uniform", "zipfian": "ycsb-zipfian", "latest": "latest",
	"hotspot": "hotspot", "exponential": "latest-exponential", "sequential": sequentialKeys,
}

func (r *ycsbReader) property(p property) error {
	set := func(name, value string) { r.file.Params[name] = value }
	switch p.name {
	case "workload":
		if c := p.value[strings.LastIndexByte(p.value, '.')+1:]; c != "CoreWorkload" && p.value != "core" { // go-ycsb's name
			return p.want("site.ycsb.workloads.CoreWorkload")
		}
	case "recordcount":
		return r.whole(p, 1, func(n int) { set("keys", strconv.Itoa(n)) })
	case "operationcount":
		return r.whole(p, 0, func(n int) {
			r.file.Requests = n
			if n == 0 {
				r.note(p, "operationcount=0 (unlimited) is ignored: --requests, --duration or the default run length applies")
			}
		})
	case batchSizeName:
		return r.whole(p, 1, func(n int) { set("ops", strconv.Itoa(n)) })
	case "dotransactions":
		if !strings.EqualFold(p.value, "true") {
			return p.want("true: the load phase is not simulated")
		}
	case "threadcount":
		return r.whole(p, 1, func(n int) { r.file.Clients = n })
	case "target":
		return r.whole(p, 0, func(n int) {
			r.file.Rate = n
			if n > 0 {
				r.note(p, "target sets an open-loop arrival rate; YCSB throttles a closed loop")
			}
		})
	case "requestdistribution":
		d, ok := ycsbDistributions[p.value]
		if !ok {
			return p.want("uniform, zipfian, latest, hotspot, exponential or sequential")
		}
		set("distribution", d)
		if d == "latest" {
			set("theta", strconv.FormatFloat(CoreTheta, 'g', -1, 64))
		}
	case "minscanlength":
		return r.whole(p, 1, func(n int) { set("scan-length-min", strconv.Itoa(n)) })
	case "maxscanlength":
		return r.whole(p, 1, func(n int) { set("scan-length-max", strconv.Itoa(n)) })
	case "scanlengthdistribution":
		if p.value != "uniform" && p.value != "zipfian" {
			return p.want("uniform or zipfian")
		}
		set("scan-lengths", p.value)
	case "hotspotdatafraction":
		return r.chooserParam(p, "hotspot", "hot-data")
	case "hotspotopnfraction":
		return r.chooserParam(p, "hotspot", "hot-ops")
	case "exponential.percentile":
		return r.chooserParam(p, "exponential", "percentile")
	case "exponential.frac":
		return r.chooserParam(p, "exponential", "fraction")
	case "fieldcount", "fieldlength":
		return r.whole(p, 1, func(int) {}) // see rowSize
	case "minfieldlength":
		return r.whole(p, 0, func(int) {})
	case "fieldlengthdistribution":
		if _, ok := lengthThetas[p.value]; !ok && p.value != "constant" {
			return p.want("constant, uniform or zipfian")
		}
	case "insertstart":
		if p.value != "0" {
			return p.want("0: initial keys are numbered from 0")
		}
	case "insertcount":
		if p.value != r.seen["recordcount"].value {
			return p.want("the value of recordcount: partial loads are not supported")
		}
	default:
		return r.otherProperty(p)
	}
	return nil
}

// otherProperty deals with the shares, what has no effect, and the unknown.
func (r *ycsbReader) otherProperty(p property) error {
	for _, s := range ycsbShares {
		if s.property == p.name {
			if x, err := strconv.ParseFloat(p.value, 64); err != nil || !(x >= 0 && x <= 1e9) {
				return p.want("a weight from 0 to 1e9")
			}
			return nil // completed in finish
		}
	}
	return r.ignore(p)
}

func (r *ycsbReader) whole(p property, least int, use func(int)) error {
	n, err := strconv.Atoi(p.value)
	if err != nil || n < least {
		return p.want("an integer from " + strconv.Itoa(least))
	}
	use(n)
	return nil
}

// chooserParam takes a property that is a parameter of a distribution.
func (r *ycsbReader) chooserParam(p property, chooser, param string) error {
	info, err := rng.FindChooser(chooser)
	if err != nil {
		return err
	}
	for _, d := range info.Params {
		if d.Name != param {
			continue
		}
		x, err := strconv.ParseFloat(p.value, 64)
		if err != nil || d.Check(x) != nil {
			return p.want("a number in " + d.Range())
		}
		r.file.Params[param] = strconv.FormatFloat(x, 'g', -1, 64)
		return nil
	}
	panic("workloads: distribution " + chooser + " has no parameter " + param)
}

// finish fills in what several properties make together, and YCSB's defaults.
// With an error it returns the line to blame.
func (r *ycsbReader) finish() (line int, err error) {
	var proportion shares
	sum := 0.0
	for _, s := range ycsbShares {
		x := s.value
		if p, ok := r.seen[s.property]; ok {
			x, _ = strconv.ParseFloat(p.value, 64)
			line = p.line
		}
		proportion[s.kind] = x
		sum += x
	}
	if sum == 0 {
		return line, fmt.Errorf("all proportions are 0: want at least one above 0")
	}
	for _, s := range ycsbShares {
		if s.kind != txnproto.Read {
			// YCSB takes the proportions as weights, so they need not sum to 1.
			// The reads are what the others leave.
			r.file.Params[s.kind.String()] = strconv.FormatFloat(proportion[s.kind]/sum, 'g', -1, 64)
		}
	}
	r.batch(proportion)
	r.byDefault("distribution", "uniform")
	r.byDefault("scan-length-max", "1000")
	if line, err := r.rowSize(); err != nil {
		return line, err
	}
	r.noteDepartures(proportion)
	slices.SortStableFunc(r.file.Notes, func(a, b Note) int { return a.Line - b.Line })
	return 0, nil
}

const batchSizeName = "batch.size"

// batch applies go-ycsb's batch.size. go-ycsb chooses one kind of operation for a whole batch, so each kind
// becomes a transaction class. It counts a batch as batch.size operations.
func (r *ycsbReader) batch(proportion shares) {
	size := r.wholeOr(batchSizeName, 1)
	if size == 1 {
		return
	}
	r.file.Requests = (r.file.Requests + size - 1) / size
	if r.file.Rate > 0 {
		r.file.Rate = max(1, (r.file.Rate+size/2)/size)
	}
	var classes []string
	for _, s := range ycsbShares {
		if name := s.kind.String(); proportion[s.kind] > 0 {
			classes = append(classes, name+":"+strconv.FormatFloat(proportion[s.kind], 'g', -1, 64)+":"+name+"=1")
		}
	}
	if len(classes) > 1 {
		r.file.Params["classes"] = strings.Join(classes, "; ")
		for _, s := range ycsbShares {
			delete(r.file.Params, s.kind.String())
		}
	}
	if proportion[txnproto.Scan] > 0 || proportion[txnproto.Modify] > 0 {
		r.note(r.seen[batchSizeName], "scans and read-modify-writes are batched like other operations; go-ycsb does not run them in batches")
	}
}

// rowSize sets value-bytes to the mean size of a record. With an error it returns the line to
// blame.
func (r *ycsbReader) rowSize() (line int, err error) {
	fields, least, most := r.wholeOr("fieldcount", 10), r.wholeOr("minfieldlength", 1), r.wholeOr("fieldlength", 100)
	const limit = 1 << 20
	if bytes := int64(fields) * int64(most); bytes > limit {
		return max(r.seen["fieldlength"].line, r.seen["fieldcount"].line), fmt.Errorf("fieldcount times fieldlength is %d: want 1 to %d bytes", bytes, limit)
	}
	bytes := fields * most
	lengths, minimum := r.seen["fieldlengthdistribution"], r.seen["minfieldlength"]
	theta, varies := lengthThetas[lengths.value]
	switch {
	case varies && least > most:
		return minimum.line, minimum.want("an integer up to fieldlength, which is " + strconv.Itoa(most))
	case varies:
		var sum, weights float64
		for n := least; n <= most; n++ {
			weight := rng.Exp(-float64(theta * rng.Ln(float64(n-least+1))))
			sum += float64(weight * float64(n))
			weights += weight
		}
		bytes = max(1, int(math.Round(float64(sum*float64(fields))/weights)))
		r.note(lengths, fmt.Sprintf("fieldlengthdistribution is approximated: every row has the mean size, %d bytes", bytes))
	case minimum.line > 0:
		r.note(minimum, "minfieldlength has no effect: fieldlengthdistribution is constant")
	}
	r.file.Params["value-bytes"] = strconv.Itoa(bytes)
	return 0, nil
}

// noteDepartures notes where YCSB would run this file differently.
func (r *ycsbReader) noteDepartures(proportion shares) {
	keys := r.wholeOr("recordcount", 0)
	if keys == 0 {
		r.note(property{}, "recordcount is not set: --keys applies")
	}
	if r.file.Clients == 0 && r.file.Rate == 0 {
		r.note(property{}, "threadcount is not set: --clients applies, whereas YCSB defaults to 1 thread")
	}
	inserts := proportion[txnproto.Insert] > 0
	if inserts && proportion[txnproto.Scan] > 0 && r.seen["insertorder"].value != "ordered" {
		r.note(r.seen["insertproportion"], "inserts are appended, as with insertorder=ordered: they conflict with scans less often than YCSB's hashed inserts")
	}
	switch p := r.seen["requestdistribution"]; {
	case p.value == "zipfian" && inserts:
		r.note(p, "zipfian draws from the initial keys only; YCSB also draws inserted ones")
	case p.value == sequentialKeys && r.file.Clients != 1:
		r.note(p, "sequential assigns keys to clients round-robin; YCSB's threads share one counter")
	case p.value == "hotspot":
		share, _ := strconv.ParseFloat(cmp.Or(r.file.Params["hot-data"], "0.2"), 64)
		// In a large hot set, one key more makes no difference.
		if hot := float64(share * float64(keys)); hot < 1000 && hot != math.Floor(hot) {
			r.note(p, fmt.Sprintf("the hot set is rounded up to %.0f keys; YCSB rounds down", math.Ceil(hot)))
		}
	}
}

func (r *ycsbReader) byDefault(name, value string) {
	if _, ok := r.file.Params[name]; !ok {
		r.file.Params[name] = value
	}
}

// wholeOr returns the property's value, checked before, or the default.
func (r *ycsbReader) wholeOr(name string, otherwise int) int {
	if p, ok := r.seen[name]; ok {
		n, err := strconv.Atoi(p.value)
		if err == nil && n <= 1<<30 {
			return n
		}
		return 1 << 30
	}
	return otherwise
}
