package soak

import (
	"encoding/xml"
	"strings"
	"testing"
	"time"

	"pogod/internal/testseed"
)

const lasted = 100 * time.Minute

func curveOf(c Curve, at func(minute float64) float64) *Curve {
	for minute := range 101 {
		c.Add("n0", Point{time.Duration(minute) * time.Minute, at(float64(minute))})
	}
	return &c
}

func TestACurveMustFlatten(t *testing.T) {
	random := testseed.Rand(0)
	noise := func() float64 { return 4 * random.Float64() }
	step := func(m float64) float64 { return 100 + 10*min(max(m-97, 0), 1) }
	for name, c := range map[string]struct {
		Curve
		at     func(minute float64) float64
		isFlat bool
	}{
		"it fills early":         {at: func(m float64) float64 { return min(3*m, 100) + noise() }, isFlat: true},
		"restarts":               {at: func(m float64) float64 { return 100 + 5*float64(int(m)%5) }, isFlat: true},
		"a slow leak":            {at: func(m float64) float64 { return 100 + m/5 + noise() }},
		"a leak that began late": {at: func(m float64) float64 { return 100 + max(m-60, 0) + noise() }},
		"a late peak":            {at: step, isFlat: true},
		"a late step of a file":  {Curve: Curve{Ratchet: true}, at: step},
		"within its slack":       {Curve: Curve{Slack: 3}, at: func(m float64) float64 { return m / 25 }, isFlat: true},
	} {
		c.Limit = 0.05
		if faults := curveOf(c.Curve, c.at).Faults(lasted); (len(faults) == 0) != c.isFlat {
			t.Errorf("%s: %q", name, faults)
		}
	}
}

func TestPointsThatCrowdAtTheEndAreComparedWithEarlyOnes(t *testing.T) {
	for last, isFlat := range map[float64]bool{100: true, 200: false} {
		c := Curve{Limit: 0.1, Sparse: true}
		for i := range time.Duration(3) {
			c.Add("n0", Point{i * time.Minute, 100})
		}
		for i := range time.Duration(3) {
			c.Add("n0", Point{lasted + i*time.Second, last + float64(i)})
		}
		if faults := c.Faults(lasted); (len(faults) == 0) != isFlat {
			t.Errorf("%v: %q", last, faults)
		}
	}
}

func TestACurveMustBeMeasured(t *testing.T) {
	var c Curve
	for _, want := range []string{"never", "hardly"} {
		if faults := c.Faults(lasted); len(faults) != 1 || !strings.Contains(faults[0], want) {
			t.Errorf("%q lacks %q", faults, want)
		}
		c.Add("n0", Point{time.Minute, 1})
	}
}

func TestADrawingHasEachLine(t *testing.T) {
	rising := curveOf(Curve{Name: "a < b"}, func(m float64) float64 { return m })
	var drawing struct {
		Panels []struct {
			Texts []string `xml:"text"`
			Line  struct {
				Points string `xml:"points,attr"`
			} `xml:"polyline"`
		} `xml:"g"`
	}
	if err := xml.Unmarshal(Draw([]*Curve{rising, {}}, lasted), &drawing); err != nil || len(drawing.Panels) != 2 {
		t.Fatalf("%+v, %v", drawing, err)
	}

	first := drawing.Panels[0]
	if p := first.Line.Points; first.Texts[0] != "a < b" || !strings.HasPrefix(p, "0,116 ") ||
		!strings.HasSuffix(p, " 370,0 ") {
		t.Errorf("%+v", first)
	}
}
