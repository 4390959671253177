package result

import "strings"

// Station is the use of one queueing station.
type Station struct {
	Name        string      `json:"name"`           // such as "n1 cpu"
	Kind        StationKind `json:"kind,omitempty"` // "" before version 0.5
	Utilisation float64     `json:"utilisation"`
	// Useful is the utilization by attempts that committed. It covers CPUs and the disks of leaders:
	// what followers write is attributed to no attempt.
	Useful    float64 `json:"useful"`
	QueueMean float64 `json:"queue_mean"`
	QueueMax  int     `json:"queue_max"`
	// Service marks the station of a service, whose work is not attributed to attempts: Useful is 0.
	Service bool `json:"service,omitempty"`
}

// StationKind is the type of device that a station models.
type StationKind string

// The kinds of station.
const (
	StationCPU      StationKind = "cpu"
	StationLogDisk  StationKind = "log-disk"
	StationDataDisk StationKind = "data-disk"
	StationOracle   StationKind = "oracle" // the CPU of the timestamp oracle
)

// OracleStation is the name of the timestamp oracle among the stations.
const OracleStation = "oracle"

// Device returns Kind or, in a result stored before version 0.5, the kind that the name implies.
func (s *Station) Device() StationKind {
	switch {
	case s.Kind != "":
		return s.Kind
	case s.Name == OracleStation:
		return StationOracle
	case strings.HasSuffix(s.Name, " disk"):
		return StationLogDisk
	case strings.Contains(s.Name, " data disk "):
		return StationDataDisk
	default:
		return StationCPU
	}
}
