package config

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// explained loads a file in dir, and returns each setting as "[table] key = value" on a line, or else the error.
func explained(t *testing.T, dir, file string, env vars) string {
	t.Helper()
	o := Options{File: "pogod.toml", Dir: dir, Env: env.lookup, Names: slices.Collect(maps.Keys(env))}
	d, err := decode(o, &document{name: o.File, data: []byte(file)})
	if err != nil {
		return "error: " + err.Error()
	}

	var b strings.Builder
	for _, s := range d.settings() {
		fmt.Fprintf(&b, "%s %s = %s\n", s.Table, s.Key, TOML(s.Value))
	}
	return b.String()
}

func TestTypedInTheFile(t *testing.T) {
	t.Parallel()
	for file, want := range map[string]string{
		`queue.retain_failed = "7d"`:                          `[queue] retain_failed = "168h"` + "\n",
		`queue.retain_failed = 0`:                             `[queue] retain_failed = "0s"` + "\n",
		`queue.backoff = ["90 s", "1H 30M"]`:                  `[queue] backoff = ["1m30s", "1h30m"]`,
		`queue.mail.max_payload_bytes = "10 MiB"`:             "[queue.mail] max_payload_bytes = 10485760\n",
		`queue.max_payload_bytes = "16M"`:                     "must be 1 to 15728640",
		`queue.max_messages = "1M"`:                           "must be an integer",
		`node.mode = "Development"`:                           `[node] mode = "development"`,
		`web.access_log = "OFF"`:                              `[web] access_log = "off"`,
		`web.processes = "${N}"`:                              "[web] processes = 12\n",
		`php.watch = "${WATCH}"`:                              "[php] watch = false\n",
		`php.memory_limit = "128MB"`:                          `[php] memory_limit = "128M"`,
		`php.memory_limit = "1.5 GiB"`:                        `[php] memory_limit = "1536M"`,
		`php.memory_limit = "1024m"`:                          `[php] memory_limit = "1024m"`,
		`php.memory_limit = 134_217_728`:                      `[php] memory_limit = "134217728"`,
		`php.memory_limit = 128`:                              `for megabytes, write "128M"`,
		`php.memory_limit = 0`:                                `or -1 for no limit, not "0"`,
		`php.memory_limit = "0128M"`:                          "leading zero",
		`pool = [{ ini = { memory_limit = 512 } }]`:           `for megabytes, write "512M"`,
		`php.ini = { post_max_size = "20MB", other = "2MB" }`: `{ other = "2MB", post_max_size = "20M" }`,
		`php.ini = { max_execution_time = "1h 5m" }`:          `{ max_execution_time = "3900" }`,
		`php.ini = { max_input_time = "1500ms" }`:             "must be whole seconds",
		`php.ini = { precision = 0o17 }`:                      `{ precision = "15" }`,

		`queue.rate = "100/5 mins"`: `[queue] rate = "100/5m"`,
		`queue.group_rate = 0.5`:    `[queue] group_rate = "1/2s"`,
		`queue.rate = "10/month"`:   "months and years differ",
		`queue.rate = "1/5w"`:       `not "1/5w", which is 1/35d`,

		`cluster.join = [" a:1", "[fd00::1]:1\t"]`:                  `join = ["a:1", "[fd00::1]:1"]`,
		`cluster.join = ["a:1", "a:1 "]`:                            "each address once",
		`cluster.join = ["a,b:1"]`:                                  "[cluster] join must be a single address",
		`cluster.join = ["a:1 b:1"]`:                                "a single address",
		`cluster.advertise = "a;b:1"`:                               "a single address",
		`web.listen = " :80 "`:                                      `[web] listen = ":80"`,
		`web.rule = [{ host = " a.example", allow = "10.0.0.1 " }]`: "[[web.rule]] allow = ",
		`web.trusted_proxies = [" 10.0.0.0/8"]`:                     `trusted_proxies = ["10.0.0.0/8"]`,
		`websocket.app = [{ allowed_origins = ["a,b"] }]`:           "a single address",

		`node.data_dir = "$HOME/pogod"`:       "or ${HOME} for the variable",
		`node.data_dir = "/srv/$STAGE/x"`:     "or ${STAGE} for the variable",
		`node.data_dir = "~ada/pogod"`:        "~ada is not replaced: write the full path\n",
		`node.data_dir = "$(pwd)/x"`:          "$(pwd) is not replaced",
		`worker = [{ script = "$APP/w" }]`:    "or ${APP} for the variable",
		`node.data_dir = "/mnt/c$/a$b/~x"`:    `data_dir = "/mnt/c$/a$b/~x"`,
		`node.data_dir = "/srv/$${N}/${N}"`:   `data_dir = "/srv/$${N}/12"`,
		`web.trusted_proxies = ["010.0.0.1"]`: "without leading zeros",

		`web.workers = 4`:         `did you mean "processes"?`,
		`queue.timeout = "1s"`:    `did you mean "visibility_timeout"?`,
		`node.max_free_bytes = 1`: "the keys are",
		`node.socket_mode = 1`:    "the keys are",
		`node.mode = "preprod"`:   `not "preprod"` + "\n",
	} {
		if got := explained(t, "/srv", file, vars{"N": "12", "WATCH": "Off"}); !strings.Contains(got, want) {
			t.Errorf("%s: no %q in %.300s", file, want, got)
		}
	}
}

func TestTypedInTheEnvironment(t *testing.T) {
	t.Parallel()
	for variable, want := range map[string]string{
		"POGOD_QUEUE_AUTO_CREATE=Yes":  "[queue] auto_create = true\n",
		"POGOD_PHP_FORK=0":             "[php] fork = false\n",
		"POGOD_LOG_LEVEL=WARN":         `[node] log_level = "warn"`,
		"POGOD_MIN_FREE_BYTES=1 GB":    "[node] min_free_bytes = 1073741824\n",
		"POGOD_QUEUE_RATE=10/week":     `[queue] rate = "10/7d"`,
		"POGOD_CLUSTER_LISTEN=a:1\r":   `[cluster] listen = "a:1"`,
		"POGOD_CLUSTER_LISTEN=a,b:1":   "a single address",
		"POGOD_WEB_PROCESSES=010":      "leading zero",
		"POGOD_QUEUE_MAX_BYTES=010":    "leading zero",
		"POGOD_PHP_MEMORY_LIMIT=256":   `write "256M"`,
		"POGOD_DATA_DIR=${HOME}/pogod": "${HOME} is not replaced: write the full path",
		"POGOD_WEB_WORKERS=4":          "did you mean POGOD_WEB_PROCESSES?",
		"POGOD_WEB_THREADS=4":          "did you mean POGOD_WEB_PROCESSES?",
		"POGOD_MAX_FREE_BYTES=4":       `"pogod config keys" lists them`,
	} {
		name, text, _ := strings.Cut(variable, "=")
		if got := explained(t, "/srv", "", vars{name: text}); !strings.Contains(got, want) {
			t.Errorf("%s: no %q in %.300s", variable, want, got)
		}
	}
}

func TestDataUnderALiteralVariable(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, made := range []string{"$HOME/pogod/raft", "a/$STAGE/raft", "a/$DISK.1/app"} {
		if err := os.MkdirAll(filepath.Join(dir, made), 0o700); err != nil {
			t.Fatal(err)
		}
	}

	for file, want := range map[string]string{
		`node.data_dir = "$HOME/pogod"`: "has its data in " + dir + "/$HOME/pogod: move that",
		`node.data_dir = "a/$STAGE"`:    "has its data in " + dir + "/a/$STAGE: move that",
		`node.data_dir = "$HOME/other"`: "data_dir must be a plain path",
		`php.app = "a/$DISK.1/app"`:     `[php] app = "` + dir + `/a/$DISK.1/app"`,
	} {
		env := vars{"STAGE": "live", "POGOD_ADMIN_SOCKET": "/run/a.sock"}
		if got := explained(t, dir, file, env); !strings.Contains(got, want) {
			t.Errorf("%s: no %q in %.300s", file, want, got)
		}
	}
}

// A command that only looks for its node lacks the node's environment.
func TestNumbersFromUnsetVariables(t *testing.T) {
	t.Parallel()
	file := "web.processes = '${N}'\nphp = { fork = '${F}', memory_limit = '${M}' }\nqueue.max_bytes = '${B}'"
	o := Options{File: "pogod.toml", Dir: "/srv", Env: vars{}.lookup, Unset: true}
	if _, err := decode(o, &document{name: o.File, data: []byte(file)}); err != nil {
		t.Error(err)
	}
}
