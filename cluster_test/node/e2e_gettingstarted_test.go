//go:build php

package node_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"pogod/cluster_test/harness"
)

// TestE2EGettingStarted does what docs/getting-started.md says, block by block: a block
// "sh" is run, "sh stopped" when the node has ended, "sh serve" is a node that goes on, and one
// of another language with a name behind it is a file.
func TestE2EGettingStarted(t *testing.T) {
	t.Parallel()
	text := harness.ReadFile(t, "../../docs/getting-started.md")
	g := newGuideReader(t)

	blocks := strings.Split(string(text), "\n```")
	runs := 0
	for i := 1; i < len(blocks); i += 2 { // every second one is between fences
		header, block, _ := strings.Cut(blocks[i], "\n")
		language, name, _ := strings.Cut(header, " ")
		switch {
		case header == "sh", header == "sh stopped":
			if header == "sh stopped" {
				g.stop()
			}
			g.run(block + "\n")
			runs++
		case header == "sh serve":
			g.serve(strings.TrimSpace(block))
			runs++
		case name != "" && (language == "php" || language == "toml"):
			harness.WriteFile(t, filepath.Join(g.dir, name), []byte(block+"\n"))
		case header != "" && header != "toml":
			t.Errorf("what is a block %q?", header)
		}
	}
	if runs < 8 {
		t.Errorf("only %d blocks were run", runs)
	}

	for command, want := range map[string]string{
		`curl -s 'http://127.0.0.1:8080/?to=ada@example.org'`: `"code":1`,
		"pogod config check":              "is good: production mode, 2 queues, 1 worker, 0 pools",
		"pogod php reload":                "reloaded in ",
		"pogod config reload":             "applied       [[worker]] \"default\" processes\n",
		"pogod queue retry default --all": "1",
	} {
		if !strings.Contains(g.said[command], want) {
			t.Errorf("%s says\n%s", command, g.said[command])
		}
	}

	g.stop()
	for _, want := range []string{
		`msg="a mail to ada@example.org" worker=default queue=default`, `msg="a mail to grace@example.org"`,
	} {
		if !strings.Contains(g.log.String(), want) {
			t.Errorf("no %s in the log\n%s", want, g.log.String())
		}
	}
}

// guideReader is someone who follows the guide, with one terminal for the node and one for commands.
type guideReader struct {
	t          *testing.T
	dir        string
	env        []string
	web, admin string
	said       map[string]string // by command, what it printed

	node   *exec.Cmd // nil while none runs
	exited chan struct{}
	log    strings.Builder
}

func newGuideReader(t *testing.T) *guideReader {
	bin := pogod(t)
	home, err := os.MkdirTemp("", "pogod") // a short path, for the socket
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(home) })

	g := &guideReader{
		t: t, dir: home, web: harness.FreeAddress(t), admin: harness.FreeAddress(t), said: map[string]string{},
	}
	g.env = append(os.Environ(), "PATH="+filepath.Dir(bin)+":"+os.Getenv("PATH"), "POGOD_WEB_LISTEN="+g.web,
		"POGOD_ADMIN_LISTEN="+g.admin)
	t.Cleanup(g.stop)
	return g
}

func (g *guideReader) serve(command string) {
	t := g.t
	g.node = exec.Command("sh", "-c", "exec env "+command)
	g.node.Dir, g.node.Env = g.dir, g.env
	g.node.Stdout, g.node.Stderr = &g.log, &g.log
	g.node.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := g.node.Start(); err != nil {
		t.Fatal(err)
	}
	g.exited = make(chan struct{})
	go func(cmd *exec.Cmd, done chan struct{}) { // ended by the end of the process
		_ = cmd.Wait()
		close(done)
	}(g.node, g.exited)

	harness.Eventually(t, "the node is ready", func() bool {
		select {
		case <-g.exited:
			t.Fatalf("the node ended\n%s", g.log.String())
		default:
		}
		return exec.Command("curl", "-sf", "http://"+g.admin+"/readyz").Run() == nil
	})
}

func (g *guideReader) stop() {
	t := g.t
	if g.node == nil {
		return
	}
	if err := g.node.Process.Signal(syscall.SIGTERM); err != nil {
		t.Error(err)
	}
	<-g.exited
	if !g.node.ProcessState.Success() {
		t.Errorf("the node ended with %s\n%s", g.node.ProcessState, g.log.String())
	}
	g.node = nil
}

// run runs a block of commands, one on each line.
func (g *guideReader) run(block string) {
	for command := range strings.Lines(block) {
		command = strings.TrimSpace(command)
		if sub, ok := strings.CutPrefix(command, "cd "); ok {
			g.dir = filepath.Join(g.dir, sub)
			continue
		}

		if command == "pogod queue failed default" { // once it has had its attempts
			harness.Eventually(g.t, "a job has failed", func() bool {
				return g.try(command) == nil && strings.Contains(g.said[command], "there is nobody to write to")
			})
		} else if err := g.try(command); err != nil {
			g.t.Fatalf("%s: %v\n%s\n%s", command, err, g.said[command], g.log.String())
		}
	}
}

func (g *guideReader) try(command string) error {
	cmd := exec.CommandContext(g.t.Context(), "sh", "-c", strings.ReplaceAll(command, "127.0.0.1:8080", g.web))
	cmd.Dir, cmd.Env = g.dir, g.env
	out, err := cmd.CombinedOutput()
	g.said[command] = string(out)
	return err
}
