package harness

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"syscall"
	"testing"
	"time"
)

// PusherFolder has the scripts that drive the stock libraries.
const PusherFolder = "../testdata/pusher"

// pusherJS installs pusher-js as the lock file has it, once.
var pusherJS = sync.OnceValue(func() error {
	have, err := os.ReadFile(filepath.Join(PusherFolder, "node_modules/.package-lock.json"))
	want, wantErr := os.ReadFile(filepath.Join(PusherFolder, "package-lock.json"))
	if err == nil && wantErr == nil && integrities(have) == integrities(want) {
		return nil
	}
	cmd := exec.Command("npm", "ci", "--no-audit", "--no-fund")
	cmd.Dir = PusherFolder
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("npm ci: %w\n%s", err, out)
	}
	return nil
})

// integrities are the hashes of the packages in a lock file.
func integrities(lock []byte) string {
	var doc struct {
		Packages map[string]struct{ Integrity string }
	}
	if json.Unmarshal(lock, &doc) != nil {
		return "unreadable"
	}
	delete(doc.Packages, "") // the folder itself
	return fmt.Sprint(doc.Packages)
}

// NeedPusherJS skips the test where there is no node.
func NeedPusherJS(t *testing.T) {
	t.Helper()
	for _, tool := range []string{"node", "npm"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Skip("needs Node.js and npm; see CONTRIBUTING.md")
		}
	}
	if err := pusherJS(); err != nil {
		t.Fatal(err)
	}
}

// Pusher is a process that runs pusher-js.
type Pusher struct {
	t  *testing.T
	in io.Writer
	on <-chan Happening
	ID string // the socket id, once it is connected
}

// Happening is a line of client.mjs.
type Happening struct {
	What, State, ID, Channel, Event string
	Code                            int
	Data                            json.RawMessage
}

// StartPusher starts a client of the hub at an address, whose application authorizes at auth.
func StartPusher(t *testing.T, hub, auth, key, user string, options map[string]any) *Pusher {
	t.Helper()
	NeedPusherJS(t)
	host, port, err := net.SplitHostPort(hub)
	if err != nil {
		t.Fatal(err)
	}
	// of strings
	arg, _ := json.Marshal(map[string]any{
		"host": host, "port": port, "key": key, "auth": auth, "user": user, "options": options,
	})
	cmd := exec.Command("node", "client.mjs", string(arg))
	cmd.Dir = PusherFolder
	cmd.Stderr = os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	in, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	out, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	cmd.Stdout = w
	err = cmd.Start()
	w.Close()
	if err != nil {
		t.Fatal(err)
	}
	on := make(chan Happening, 10_000) // more than a test makes happen
	go func() {                        // ended by the client's end
		defer out.Close()
		defer close(on)
		lines := bufio.NewScanner(out)
		lines.Buffer(nil, 1<<20)
		for lines.Scan() {
			var h Happening
			if json.Unmarshal(lines.Bytes(), &h) != nil {
				return
			}
			on <- h
		}
	}()
	t.Cleanup(func() {
		in.Close() // which ends it
		_ = cmd.Wait()
	})
	return &Pusher{t: t, in: in, on: on}
}

// Do gives the client a command, and does not wait.
func (p *Pusher) Do(command string) {
	p.t.Helper()
	if _, err := io.WriteString(p.in, command+"\n"); err != nil {
		p.t.Fatal(err)
	}
}

// Until waits for what a test expects, and lets happen what else may.
func (p *Pusher) Until(what string, is func(Happening) bool) Happening {
	p.t.Helper()
	late := time.After(ReadyWithin)
	var seen []Happening
	for {
		select {
		case h, ok := <-p.on:
			if !ok {
				p.t.Fatalf("%s: pusher-js has ended, after %+v", what, seen)
			}
			if is(h) {
				return h
			}
			seen = append(seen, h)
		case <-late:
			p.t.Fatalf("%s: not within %s; it saw %+v", what, ReadyWithin, seen)
		}
	}
}

// Next waits for one thing, and refuses another meanwhile.
func (p *Pusher) Next(what string) Happening {
	p.t.Helper()
	return p.Until(what, func(Happening) bool { return true })
}

// Connected waits until the client is connected, and notes its id.
func (p *Pusher) Connected() {
	p.t.Helper()
	p.ID = p.Until("connected", func(h Happening) bool { return h.What == "state" && h.State == "connected" }).ID
}

// Subscribe subscribes to a channel, which must succeed.
func (p *Pusher) Subscribe(channel string) {
	p.t.Helper()
	p.Do("subscribe " + channel)
	if h := p.Next("subscribing"); h.What != "subscribed" || h.Channel != channel {
		p.t.Fatalf("%+v", h)
	}
}

// Got waits for the very next thing, which is to be this event.
func (p *Pusher) Got(channel, event, data string) {
	p.t.Helper()
	if h := p.Next("an event"); h.What != "event" || h.Channel != channel ||
		h.Event != event || string(h.Data) != data {
		p.t.Errorf("%+v %s, want %s of %s with %s", h, h.Data, event, channel, data)
	}
}
