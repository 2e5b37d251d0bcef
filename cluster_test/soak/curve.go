// Package soak runs nodes for hours with all their features, and fails if what they take has not stopped growing. The
// run itself is in the tests with the tag soak. The other files judge its curves, and draw them.
package soak

import (
	"fmt"
	"slices"
	"time"
)

// Point is one measurement.
type Point struct {
	At    time.Duration // since the run began
	Value float64
}

// Line is what one node has measured.
type Line struct {
	Node   string
	Points []Point
}

// Curve is one figure of all nodes.
type Curve struct {
	Name, Unit string
	Lines      []Line

	// In the second half of the run, a line may rise by the share Limit, or by Slack units if that is more.
	Limit, Slack float64
	// Ratchet marks a figure that never falls, so that a single step counts too.
	Ratchet bool
	// Sparse marks a figure with too few points in the second half, so that those of the first count too.
	Sparse bool
	// Unjudged marks a figure that only helps to read the others.
	Unjudged bool
}

// Add adds a point to a node's line.
func (c *Curve) Add(node string, p Point) {
	i := slices.IndexFunc(c.Lines, func(l Line) bool { return l.Node == node })
	if i < 0 {
		i, c.Lines = len(c.Lines), append(c.Lines, Line{Node: node})
	}
	c.Lines[i].Points = append(c.Lines[i].Points, p)
}

// Trend is the course of a line in the second half of a run.
type Trend struct {
	Level float64 // its median
	Rise  float64
}

func (t Trend) String() string { return fmt.Sprintf("%+.1f%%", 100*t.Rise/t.Level) }

// Trend is false if the second half has too few points. The rise follows from the median of the slopes between all
// pairs of points (Theil and Sen), which a collection or a restart does not move.
func (c *Curve) Trend(l Line, lasted time.Duration) (Trend, bool) {
	late := slices.DeleteFunc(slices.Clone(l.Points), func(p Point) bool { return p.At < lasted/2 && !c.Sparse })
	if len(late) < 2 {
		return Trend{}, false
	}

	var values, slopes []float64
	for i, p := range late {
		values = append(values, p.Value)
		for _, earlier := range late[:i] {
			slopes = append(slopes, (p.Value-earlier.Value)/(p.At-earlier.At).Seconds())
		}
	}
	if c.Ratchet {
		return Trend{values[0], values[len(values)-1] - values[0]}, true
	}
	return Trend{Quantile(values, 0.5), Quantile(slopes, 0.5) * (lasted / 2).Seconds()}, true
}

// Faults names each line that has not flattened.
func (c *Curve) Faults(lasted time.Duration) (faults []string) {
	if c.Unjudged {
		return nil
	}
	if len(c.Lines) == 0 {
		return []string{c.Name + " was never measured"}
	}

	for _, l := range c.Lines {
		switch t, ok := c.Trend(l, lasted); {
		case !ok:
			faults = append(faults, fmt.Sprintf("%s of %s was hardly measured in the second half", c.Name, l.Node))
		case t.Rise >= max(c.Limit*t.Level, c.Slack):
			faults = append(faults, fmt.Sprintf("%s of %s has not flattened: %s in the second half, at %.4g %s",
				c.Name, l.Node, t, t.Level, c.Unit))
		}
	}
	return faults
}

// Quantile returns the value that the share q of the values does not exceed. It sorts them.
func Quantile(values []float64, q float64) float64 {
	slices.Sort(values)
	return values[int(q*float64(len(values)-1)+0.5)]
}
