package soak

import (
	"fmt"
	"html"
	"math"
	"strings"
	"time"
)

// The sizes of a drawing, in pixels.
const (
	columns                 = 2
	panelWidth, panelHeight = 440, 190
	plotLeft, plotTop       = 50, 44
	plotWidth, plotHeight   = 370, 116
)

// colours are those of the nodes. People who are colour-blind can tell them apart.
var colours = []string{"#0072b2", "#d55e00", "#009e73"}

// Draw returns the curves as a picture in SVG. Each has its own panel, in which the second half is shaded.
func Draw(curves []*Curve, lasted time.Duration) []byte {
	var b strings.Builder
	rows := (len(curves) + columns - 1) / columns
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" viewBox="0 0 %[1]d %[2]d" `+
		`font-family="sans-serif" font-size="12">`+"\n"+`<rect width="100%%" height="100%%" fill="#fff"/>`+"\n",
		columns*panelWidth, rows*panelHeight)
	for i, c := range curves {
		fmt.Fprintf(&b, `<g transform="translate(%d %d)">`+"\n",
			i%columns*panelWidth+plotLeft, i/columns*panelHeight+plotTop)
		c.draw(&b, lasted)
		b.WriteString("</g>\n")
	}
	return []byte(b.String() + "</svg>\n")
}

func (c *Curve) draw(b *strings.Builder, lasted time.Duration) {
	text := func(x, y int, attributes, words string) {
		fmt.Fprintf(b, `<text x="%d" y="%d" %s>%s</text>`+"\n", x, y, attributes, html.EscapeString(words))
	}
	top := c.top()
	fmt.Fprintf(b, `<rect x="%d" width="%[1]d" height="%d" fill="#f0f0f0"/>`+"\n", plotWidth/2, plotHeight)
	fmt.Fprintf(b, `<path d="M0 0V%dH%d" fill="none" stroke="#888"/>`+"\n", plotHeight, plotWidth)
	text(0, -26, `font-weight="bold"`, strings.TrimSuffix(c.Name+", "+c.Unit, ", "))
	text(-6, 8, `text-anchor="end"`, fmt.Sprint(top))
	text(-6, plotHeight, `text-anchor="end"`, "0")
	text(plotWidth, plotHeight+16, `text-anchor="end"`, fmt.Sprintf("%.4g min", lasted.Minutes()))

	for i, l := range c.Lines {
		colour := colours[i%len(colours)]
		if t, ok := c.Trend(l, lasted); ok {
			text(i*plotWidth/len(colours), -10, `fill="`+colour+`"`, fmt.Sprint(l.Node, " ", t))
		}

		fmt.Fprintf(b, `<polyline fill="none" stroke="%s" points="`, colour)
		for _, p := range l.Points {
			fmt.Fprintf(b, "%.0f,%.0f ", plotWidth*min(p.At.Seconds()/lasted.Seconds(), 1), plotHeight*(1-p.Value/top))
		}
		b.WriteString(`"/>` + "\n")
	}
}

// top is a round number that no point exceeds.
func (c *Curve) top() float64 {
	most := 1.0
	for _, l := range c.Lines {
		for _, p := range l.Points {
			most = max(most, p.Value)
		}
	}
	step := math.Pow(10, math.Floor(math.Log10(most))) / 2
	return math.Ceil(most/step) * step
}
