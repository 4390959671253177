package spec

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"time"
)

// ByValue returns a comparison function that sorts runs as Expand would order them if the values of every
// setting were given in ascending order. Among named choices, such as protocols, those in the setting's default
// come first, in that order, followed by the others in registry order.
func ByValue() func(a, b *Run) int {
	fields := sweptFields()
	for i := range fieldTable {
		if f := &fieldTable[i]; !f.About && !f.Outside && !slices.Contains(fields, f) {
			fields = append(fields, f)
		}
	}
	return func(a, b *Run) int {
		for _, f := range fields {
			if c := f.compare(f.get(a), f.get(b)); c != 0 {
				return c
			}
		}
		return 0
	}
}

// compare orders two values of the field.
func (f *Field) compare(a, b string) int {
	if a == b {
		return 0
	}
	if f.Kind == KindChoice {
		names := append(f.splitDefault(f.Default), f.Choices()...)
		if x, y := slices.Index(names, a), slices.Index(names, b); x >= 0 && y >= 0 {
			return cmp.Compare(x, y)
		}
	}
	x, errX := time.ParseDuration(a)
	y, errY := time.ParseDuration(b)
	if errX == nil && errY == nil && x != y {
		return cmp.Compare(x, y)
	}
	return compareNatural(a, b)
}

// numbers matches the numbers in a text.
var numbers = regexp.MustCompile(`[0-9]+(\.[0-9]+)?`)

// compareNatural compares texts in natural order, so that exp:8ms comes before exp:16ms.
func compareNatural(a, b string) int {
	for a != "" && b != "" {
		atA, atB := numbers.FindStringIndex(a), numbers.FindStringIndex(b)
		if atA == nil || atB == nil || a[:atA[0]] != b[:atB[0]] {
			break
		}
		x, _ := strconv.ParseFloat(a[atA[0]:atA[1]], 64)
		y, _ := strconv.ParseFloat(b[atB[0]:atB[1]], 64)
		if x != y {
			return cmp.Compare(x, y)
		}
		a, b = a[atA[1]:], b[atB[1]:]
	}
	return cmp.Compare(a, b)
}
