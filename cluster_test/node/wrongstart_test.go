package node_test

import (
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	bolt "go.etcd.io/bbolt"

	"pogod/cluster_test/harness"
)

// TestWrongConfiguration starts a node with each of many mistakes: it says which, in the
// same words as pogod config check, and makes nothing.
//
// Most of its length is the messages, which are spelled out as the user sees them.
func TestWrongConfiguration(t *testing.T) {
	t.Parallel()
	bin := harness.Build(t, "")
	for name, c := range map[string]struct {
		file, env string
		args      []string
		want      string // DIR is where the file is
	}{
		"unknown key": {
			file: "[web]\nprocess = 4\n", want: "pogod.toml:2:1: unknown key \"process\" in [web]: " +
				"did you mean \"processes\"?\n  2 | process = 4\n    | ^^^^^^^\n",
		},
		"unknown section": {
			file: "[wep]\n",
			want: "pogod.toml:1:2: unknown section \"wep\": did you mean \"web\"?\n  1 | [wep]\n    |  ^^^\n",
		},
		"wrong type": {
			file: "[web]\nprocesses = \"4\"\n", want: "pogod.toml:2:13: [web] processes must be an integer without " +
				"quotes, not a string\n  2 | processes = \"4\"\n    |             ^^^\n",
		},
		"bad duration": {
			file: "[node]\npush_timeout = \"10 M\"\n",
			want: "pogod.toml:2:16: [node] push_timeout must be a duration, such as \"90s\", \"1h 30m\" or \"7d\", " +
				"not \"10 M\": M could be minutes or months: write min for minutes, and months as days\n" +
				"  2 | push_timeout = \"10 M\"\n    |                ^^^^^^\n",
		},
		"no TOML": {
			file: "[node]\nmode = production\n",
			want: "pogod.toml:2:8: this is not TOML: unexpected character U+0070 'p' at start of value: " +
				"put text in quotes\n  2 | mode = production\n    |        ^\n",
		},
		"variable": {
			file: "[[worker]]\nenv = { A = \"${NOT_SET}\" }\n",
			want: "pogod.toml:2:14: the environment has no variable NOT_SET: set it, or write $${ for a " +
				"literal ${\n  2 | env = { A = \"${NOT_SET}\" }\n    |              ^^^^^^^^^^\n",
		},
		"environment": {
			env: "POGOD_LOG_LEVEL=warning", want: "the environment's POGOD_LOG_LEVEL must be \"debug\", \"info\", " +
				"\"warn\" or \"error\", not \"warning\": did you mean \"warn\"?\n",
		},
		"misspelt": {
			env: "POGOD_WEB_LISTN=:80", want: "the environment's POGOD_WEB_LISTN is not a known variable: " +
				"did you mean POGOD_WEB_LISTEN?\n",
		},
		"open secret": {
			file: "[[websocket.app]]\nsecret_file = \"/etc/passwd\"\n",
			want: "pogod.toml:2:15: [[websocket.app]] secret_file must be a file that other users cannot read or " +
				"write, but /etc/passwd has mode 0644: run chmod o= /etc/passwd, " +
				"or in a container mount it read-only\n" +
				"  2 | secret_file = \"/etc/passwd\"\n    |               ^^^^^^^^^^^^^\n",
		},
		"wide admin": {
			file: "[admin]\nlisten = \"0.0.0.0:8082\"\n",
			want: "pogod.toml:2:10: [admin] listen is \"0.0.0.0:8082\", which others can reach: " +
				"set [admin] tls and tokens (\"pogod admin token NAME\" makes a token), " +
				"or use a loopback address, such as \"127.0.0.1:8082\"; --insecure skips this check\n" +
				"  2 | listen = \"0.0.0.0:8082\"\n    |          ^^^^^^^^^^^^^^\n",
		},
		"no file": {
			args: []string{"--config", "nowhere.toml"}, want: "the configuration cannot be read: " +
				"open DIR/nowhere.toml: no such file or directory: name a file that exists",
		},
		"socket length": {
			args: []string{"--data", strings.Repeat("d", 120)},
			want: "[node] socket must be at most 107 bytes, the longest path of a unix socket, but DIR/",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			if c.file != "" {
				harness.WriteFile(t, filepath.Join(dir, "pogod.toml"), []byte(c.file))
			}
			before := harness.Contents(t, dir)
			for _, command := range [][]string{{"serve"}, {"config", "check"}} {
				cmd := exec.Command(bin, append(command, c.args...)...)
				cmd.Dir = dir
				cmd.Env = []string{"PATH=" + os.Getenv("PATH"), c.env}
				got := strings.ReplaceAll(harness.TurnedAway(t, cmd), dir, "DIR")
				first, _, _ := strings.Cut(got, "\n")
				if !strings.HasPrefix(got, "pogod: "+strings.TrimSuffix(c.want, "\n")) || strings.HasSuffix(c.want,
					"^\n") && got != "pogod: "+c.want || strings.Count(first, "pogod: ") != 1 {
					t.Errorf("%s says\n%swant\n%s", command, got, c.want)
				}
			}
			harness.Unchanged(t, before, harness.Contents(t, dir))
		})
	}
}

// TestWrongSituation starts a node where it cannot be: it says why in one line, and changes
// nothing that is stored.
func TestWrongSituation(t *testing.T) {
	t.Parallel()
	bin := harness.Build(t, "")
	for name, test := range map[string]func(*testing.T, string){
		"data directory in use":    testDataDirInUse,
		"address in use":           testAddressInUse,
		"data of a newer pogod":    testDataOfANewerVersion,
		"data directory is a file": testDataDirIsAFile,
		"not writable":             testDataDirNotWritable,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test(t, bin)
		})
	}
}

// wantError checks that the output of a command is exactly one error.
func wantError(t *testing.T, got, want string) {
	t.Helper()
	if got != "pogod: "+want+"\n" {
		t.Errorf("it says\n%swant\npogod: %s\n", got, want)
	}
}

func testDataDirInUse(t *testing.T, bin string) {
	n := harness.NewNode(t, bin, "")
	n.Up()
	held := map[string]string{}
	for _, name := range []string{"lock", "node.json"} {
		held[name] = string(harness.ReadFile(t, filepath.Join(n.Dir, name)))
	}

	wantError(t, harness.TurnedAway(t, n.Command("serve")), fmt.Sprintf("the data directory is in use: "+
		"%s belongs to the running pogod with process id %d; stop that process first. "+
		"A second node needs a data directory of its own: --data", n.Dir, n.Cmd.Process.Pid))
	for name, was := range held {
		if b, err := os.ReadFile(filepath.Join(n.Dir, name)); err != nil || string(b) != was {
			t.Errorf("%s: %q, was %q (%v)", name, b, was, err)
		}
	}
	if _, err := n.Get(t.Context(), "/readyz"); err != nil {
		t.Error("the first node:", err)
	}
	n.Stop()
}

func testAddressInUse(t *testing.T, bin string) {
	n := harness.NewNode(t, bin, "")
	n.Up()
	n.Stop()
	ln, err := net.Listen("tcp", n.Admin)
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()

	before := harness.Contents(t, n.Dir, "/lock")
	wantError(t, harness.TurnedAway(t, n.Command("serve")), fmt.Sprintf("[admin] listen = %q: listen tcp %[1]s: bind: "+
		"address already in use; stop what uses it, or choose another address", n.Admin))
	harness.Unchanged(t, before, harness.Contents(t, n.Dir, "/lock"))
}

func testDataOfANewerVersion(t *testing.T, bin string) {
	n := harness.NewNode(t, bin, "")
	n.Up()
	n.Stop()

	db, err := bolt.Open(filepath.Join(n.Dir, "state.db"), 0o600, nil)
	if err != nil {
		t.Fatal(err)
	}
	err = db.Update(func(tx *bolt.Tx) error {
		return tx.Bucket([]byte("format")).Put([]byte("version"), []byte{0, 0, 1000 >> 8, 1000 & 0xff})
	})
	if err := errors.Join(err, db.Close()); err != nil {
		t.Fatal(err)
	}

	before := harness.Contents(t, n.Dir, "/lock")
	wantError(t, harness.TurnedAway(t, n.Command("serve")), fmt.Sprintf("open %s/state.db: storage: "+
		"the data file was written by a newer pogod: format 1000, this pogod reads up to 2; "+
		"run the pogod that wrote it, or name another data directory", n.Dir))
	harness.Unchanged(t, before, harness.Contents(t, n.Dir, "/lock"))
}

func testDataDirIsAFile(t *testing.T, bin string) {
	dir := t.TempDir()
	harness.WriteFile(t, dir+"/data", []byte("mine"))

	before := harness.Contents(t, dir)
	cmd := exec.Command(bin, "serve", "--data", "data")
	cmd.Dir = dir
	wantError(t, harness.TurnedAway(t, cmd),
		"[node] data_dir must be a directory, but "+dir+"/data is not: name another (set by --data)")
	harness.Unchanged(t, before, harness.Contents(t, dir))
}

func testDataDirNotWritable(t *testing.T, bin string) {
	dir, err := os.MkdirTemp("", "pogod") // which another user can enter
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) }) // what is left in the temporary directory harms nobody
	program := harness.ReadFile(t, bin)
	err = errors.Join(harness.WriteProgram(dir+"/program", program),
		os.Mkdir(dir+"/data", 0o755), os.Chmod(dir+"/data", 0o555), os.Chmod(dir, 0o555))
	if err != nil {
		t.Fatal(err)
	}

	before := harness.Contents(t, dir, "/program")
	for data, want := range map[string]string{
		"data": "write to it",
		"new":  "make it in " + dir,
	} {
		want = "[node] data_dir must be a directory that can be written to, but this user cannot " + want
		for _, command := range []string{"serve", "config check"} {
			cmd := exec.Command(dir+"/program", append(strings.Fields(command), "--data", data)...)
			cmd.Dir = dir
			if os.Geteuid() == 0 { // who may write anywhere
				cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: 65534, Gid: 65534}}
			}
			if got := harness.TurnedAway(t, cmd); !strings.HasPrefix(got, "pogod: "+want) {
				t.Errorf("%s --data %s says\n%swant\n%s", command, data, got, want)
			}
		}
	}
	harness.Unchanged(t, before, harness.Contents(t, dir, "/program"))
}
