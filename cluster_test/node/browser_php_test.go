//go:build php

package node_test

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"os"
	"strings"

	"pogod/cluster_test/harness"
)

// click clicks with the mouse where the element is, which must be there and seen.
func (b *browser) click(selector string) {
	b.t.Helper()
	quoted, _ := json.Marshal(selector) // a string
	var at *struct{ X, Y float64 }
	b.eval(fmt.Sprintf(
		`(() => { const e = document.querySelector(%s); if (!e || !e.checkVisibility()) return null;
			e.scrollIntoView({block: 'center', behavior: 'instant'});
		const r = e.getBoundingClientRect(); return {x: r.x + r.width / 2, y: r.y + r.height / 2}; })()`, quoted), &at)
	if at == nil {
		b.t.Fatalf("the page has no %s to click", selector)
	}
	for _, kind := range []string{"mouseMoved", "mousePressed", "mouseReleased"} {
		p := map[string]any{"type": kind, "x": at.X, "y": at.Y}
		if kind != "mouseMoved" {
			p["button"], p["clickCount"] = "left", 1
		}
		b.do("Input.dispatchMouseEvent", p, nil)
	}
}

// see waits until the element's text is, or holds, this.
func (b *browser) see(selector, text string) {
	b.t.Helper()
	quoted, _ := json.Marshal(selector) // a string
	var now string
	harness.Eventually(b.t, fmt.Sprintf("%s shows %q", selector, text), func() bool {
		b.eval(fmt.Sprintf(`document.querySelector(%s)?.innerText ?? ''`, quoted), &now)
		return strings.Contains(now, text)
	})
}

// screenshot keeps a picture in the directory POGOD_SCREENSHOTS, if that is set.
func (b *browser) screenshot(name string) {
	b.t.Helper()
	dir := os.Getenv("POGOD_SCREENSHOTS")
	if dir == "" {
		return
	}
	var shot struct{ Data string }
	b.do("Page.captureScreenshot", map[string]any{"format": "png"}, &shot)
	png, err := base64.StdEncoding.DecodeString(shot.Data)
	if err == nil {
		err = os.WriteFile(dir+"/"+name+".png", png, 0o600)
	}
	if err != nil {
		b.t.Error(err)
	}
}
