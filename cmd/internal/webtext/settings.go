package webtext

import (
	"cmp"
	"strconv"

	"interleave/internal/base/settingtable"
	"interleave/internal/base/units"
	"interleave/internal/base/zones"
	"interleave/reports/analysis/dimension"
	"interleave/reports/render/label"
)

// SettingLabel returns the readable name of a setting, such as "Zipfian skew (theta)" for theta. It also knows the
// other fields of a link that a form shows. Any other name, such as that of a parameter, is returned unchanged.
func SettingLabel(name string) string { return cmp.Or(settingtable.LabelsOf(name).Label, name) }

// SettingValue returns the readable form of one value of a setting, such as "Three zones" or "50%". It can be
// typed back, so a number has no thousands separators, which would make it a list.
func SettingValue(name, value string) string {
	row := settingtable.LabelsOf(name)
	if text, ok := row.Values[value]; ok {
		return text
	}
	switch {
	case name == "protocol":
		return label.ProtocolTitle(value)
	case zones.IsMatrix(value):
		return "Table of " + units.Plural(zones.Count(value), "zone")
	case value == "true":
		return "On"
	case value == "false":
		return "Off"
	}
	if x, err := strconv.ParseFloat(value, 64); err == nil && row.Share {
		return strconv.FormatFloat(100*x, 'g', 12, 64) + "%"
	}
	return value
}

// SweptValue is like SettingValue for a dimension. A protocol's parameter does not get the labels of a setting with the
// same name, since it would not accept them.
func SweptValue(d dimension.Dimension, value string) string {
	if d.Within == dimension.ProtocolParam {
		return SettingValue(d.Within, value)
	}
	return SettingValue(d.Setting, value)
}
