//go:build php

package node_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

// TestE2EChat is two people in the room of examples/chat, each in a browser.
func TestE2EChat(t *testing.T) {
	t.Parallel()
	app, err := filepath.Abs("../../examples/chat")
	if err != nil {
		t.Fatal(err)
	}
	s := newSite(t, app, "")
	if err := os.Remove(s.config()); err != nil { // it has its own
		t.Fatal(err)
	}
	s.args = []string{"serve", "--config", filepath.Join(app, "pogod.toml"), "--data", filepath.Join(s.Home, ".pogod")}
	s.Env = []string{
		"POGOD_WEB_LISTEN=127.0.0.1:0", "POGOD_ADMIN_LISTEN=127.0.0.1:0", "POGOD_WEBSOCKET_LISTEN=127.0.0.1:0",
	}
	s.serve(t)

	ada, bob := newBrowser(t, s.web, 800, 900), newBrowser(t, s.web, 400, 800)
	var ok bool
	enter := func(b *browser, name string) {
		t.Helper()
		b.eval(fmt.Sprintf(`(() => { const f = document.querySelector('#enter'); f.elements[0].value = %q; `+
			`f.requestSubmit(); return true; })()`, name), &ok)
		b.see("#state", "You are "+name)
	}
	enter(ada, "Ada")
	enter(bob, "Bob")
	ada.see("#people", "Ada, Bob")
	bob.see("#people", "Ada, Bob")
	bob.eval(`(() => { const i = document.querySelector('#say input'); i.value = 'Hello <b>Ada</b>'; `+
		`i.dispatchEvent(new Event('input')); return true; })()`, &ok)
	ada.see("#typing", "Bob is typing")
	bob.click("#say button")
	for _, b := range []*browser{ada, bob} {
		b.see("#talk", "Bob: Hello <b>Ada</b>")
	}
	ada.click("#work")
	bob.see("#talk", "The work for Ada is done")
	ada.screenshot("chat")
	bob.eval(`(() => { location.href = 'about:blank'; return true; })()`, &ok)
	ada.see("#talk", "Bob has left")

	// What cannot be sent is not lost without a word.
	ada.eval(`(() => { window.fetch = () => Promise.reject(new TypeError('Failed to fetch')); `+
		`document.querySelector('#say input').value = 'Anybody?'; return true; })()`, &ok)
	ada.click("#say button")
	ada.see("#talk", "This may not have been sent: Anybody?")
	if len(ada.errors)+len(bob.errors) > 0 {
		t.Errorf("the page's script threw %s %s", ada.errors, bob.errors)
	}
}
