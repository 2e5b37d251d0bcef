package config

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Key is a key of the configuration that is built.
type Key struct {
	Table   string `json:"table"` // as "[node]"; "[queue]" stands for "[queue.NAME]" too
	Name    string `json:"key"`
	Type    string `json:"type"`    // as "duration", "list of strings"
	Default string `json:"default"` // as it would be written in the file, or in words
	Bounds  string `json:"bounds"`  // "" where the type says all
	Env     string `json:"env"`     // the variable that goes over the file; "" when there is none
	Meaning string `json:"meaning"` // one line; unit of numbers
	Effect  Effect `json:"effect"`  // when a change of it counts in a running node
}

// about is what Keys cannot read off the code that decodes a key. def is empty when
// the default depends on nothing.
type about struct{ table, key, def, bounds, meaning string }

const (
	orQueue     = "; the queue's for a push"
	overlaps    = `"skip", "queue", "allow" or "replace"`
	noDefault   = "none"
	aPath       = "a path"
	anAddress   = "host:port"
	byteSize    = `as "256M"; -1: no limit`
	byProcesses = "4, in development mode 2"
	nameOf      = "1 to 128 bytes without space or /"
	envMeaning  = "added to $_SERVER and getenv()"
)

// abouts has every built key once, in the order of the documentation.
var abouts = []about{
	{"[node]", "name", "the host's name", nameOf, "what people call the node, beside its id"},
	{"[node]", "data_dir", "", aPath, "all that the node stores"},
	{"[node]", "socket", `"pogod.sock" in data_dir`, fmt.Sprintf("a path of at most %d bytes", MaxSocketPath), "the unix socket that PHP connects to"},
	{"[node]", "mode", `"production", without a file "development"`, `"development" or "production"`, "what other defaults are made for, and whether changed code is noticed"},
	{"[node]", "log_level", "", `"debug", "info", "warn" or "error"`, "the least that the log takes"},
	{"[node]", "log_format", "", `"text" or "json"`, "how lines of the log are written"},
	{"[node]", "shutdown_timeout", "", shutdownBounds.String(), "how long jobs and requests may go on after SIGTERM; 0s interrupts them"},
	{"[node]", "push_timeout", "", pushBounds.String(), "how long a push waits for its commit"},
	{"[node]", "min_free_bytes", "", "bytes; 0: no floor", "how much must be free on the disk of data_dir for pushes to be taken; below it they answer 5 while this node leads"},

	{"[php]", "app", "", "a directory", "the application's root and PHP's working directory"},
	{"[php]", "memory_limit", "that of php.ini", byteSize, "PHP's memory_limit, in bytes"},
	{"[php]", "extension_dir", "PHP's own", "a directory", "where PHP looks for the extensions of php.ini"},
	{"[php]", "kill_grace", "", graceBounds.String(), "how long an interrupted job may be stuck in C before its PHP process is killed; at least 2s"},
	{"[php]", "fork", "", "", "PHP processes are forked from one that has started PHP, and share its opcache and APCu"},
	{"[php]", "watch", "", "", "in development mode: a changed PHP file reloads PHP"},
	{"[php]", "ini", noDefault, "values of one line", "settings over php.ini"},

	{"[web]", "listen", "", anAddress + "; port 0: a free one", "the application's web server"},
	{"[web]", "root", `"public" in app`, "a directory in app", "what the web may see"},
	{"[web]", "index", "", "a file in root", "the script for every path that is no file"},
	{"[web]", "worker", noDefault, "a PHP file in app", "worker mode: the script that is started once and answers every path that is no file"},
	{"[web]", "processes", "twice the processors, at least 4", pageProcesses.String(), "PHP processes for pages, each answers one request at a time; in worker mode each runs the worker"},
	{"[web]", "access_log", `"off", in development mode "log"`, `"off", "log" or a path`, "a line for each request, in the node's log or a file of JSON"},
	{"[web]", "tls", noDefault, "cert and key, PEM files, both or none", "serves over TLS; the files are read again when they change"},
	{"[web]", "finish_timeout", "", finishBounds.String(), "how long a script may go on after its answer, as fastcgi_finish_request() lets it"},
	{"[web]", "env", noDefault, "", envMeaning + " of pages"},
	{"[web]", "trusted_proxies", noDefault, "addresses and networks, none twice", "who is believed what X-Forwarded-* headers say of the client"},

	{"[queue]", "auto_create", "false, without a file true", "", "in [queue] alone: a push to a queue that is not declared makes it"},
	{"[queue]", "max_payload_bytes", "", fmt.Sprintf("1 to %d", MaxPayloadBytes), "the largest payload of a job, in bytes"},
	{"[queue]", "visibility_timeout", "", attemptTime.String(), "the hard limit of an attempt"},
	{"[queue]", "max_attempts", "", attemptBounds.String(), "attempts before a job is failed; 0: unlimited"},
	{"[queue]", "max_crashes", "", attemptBounds.String(), "crashes of its PHP process before a job is failed; 0: unlimited"},
	{"[queue]", "backoff", "", fmt.Sprintf("at most %d of %s", maxBackoff, backoffTime), "the wait before the 2nd, the 3rd and later attempts; []: none"},
	{"[queue]", "max_failed", "", countBounds.String(), "failed jobs that are kept, the newest; 0: all"},
	{"[queue]", "retain_failed", "", backoffTime.String(), "how long a failed job is kept; 0s: for ever"},
	{"[queue]", "failed_to", noDefault, "the name of a queue", "gets a notice of each job that fails, and is declared by this; \"\": none"},
	{"[queue]", "max_completed", "", attemptBounds.String(), "jobs that are kept after they ran, the newest; 0: none"},
	{"[queue]", "max_idempotency_keys", "", countBounds.String(), "idempotency keys that are kept, each for a day; 0: unlimited"},
	{"[queue]", "max_messages", "", countBounds.String(), "ready, delayed and reserved jobs; 0: unlimited"},
	{"[queue]", "max_bytes", "", countBounds.String(), "bytes of their payloads; 0: unlimited"},

	{"[[worker]]", "name", "", nameOf + "; unique", "what it is called in status and logs"},
	{"[[worker]]", "script", `"queue-worker.php" in app`, "a PHP file", "what handles the jobs"},
	{"[[worker]]", "queues", "", "at least one, none twice", "the queues that it takes jobs from, the most urgent first"},
	{"[[worker]]", "processes", byProcesses, workerProcesses.String(), "jobs at once on this node, each in a PHP process; 0: the processes are those of the php command line"},
	{"[[worker]]", "env", noDefault, "", envMeaning},
	{"[[worker]]", "max_jobs", "", attemptBounds.String(), "jobs before the script is told to end and started again; 0: no bound"},
	{"[[worker]]", "memory_limit", "that of [php]", byteSize, "PHP's memory_limit of this script, in bytes"},
	{"[[worker]]", "ini", noDefault, "what can change while PHP runs", "settings of this script"},

	{"[[pool]]", "name", "", nameOf + "; unique", "what pogo_dispatch calls it"},
	{"[[pool]]", "script", `"dispatch-worker.php" in app`, "a PHP file", "what runs the jobs"},
	{"[[pool]]", "processes", byProcesses, workerProcesses.String(), "jobs at once on this node, each in a PHP process; 0: the processes are those of the php command line"},
	{"[[pool]]", "max_wait", "", poolWait.String(), "the longest that a job waits for a process"},
	{"[[pool]]", "env", noDefault, "", envMeaning},
	{"[[pool]]", "memory_limit", "that of [php]", byteSize, "PHP's memory_limit of this script, in bytes"},
	{"[[pool]]", "ini", noDefault, "what can change while PHP runs", "settings of this script"},

	{"[[schedule]]", "name", noDefault, nameOf + "; unique", "what it is called"},
	{"[[schedule]]", "id", "its name", nameOf + "; unique", "keeps its history, H and jitter under another name"},
	{"[[schedule]]", "cron", noDefault, "minute, hour, day of the month, month, day of the week; seconds may stand before them; or \"@daily\" and the like", "when its jobs are pushed; just one of cron, every and at"},
	{"[[schedule]]", "every", noDefault, everyTime.String() + ", whole seconds", "how long after each other its jobs are pushed"},
	{"[[schedule]]", "at", noDefault, "as \"2026-12-31 23:59\"", "when its one job is pushed"},
	{"[[schedule]]", "timezone", "", "a name, as \"Europe/Lisbon\"", "whose clocks cron and at mean"},
	{"[[schedule]]", "queue", "", nameOf, "the queue that its jobs are pushed to; it is declared by that"},
	{"[[schedule]]", "payload", noDefault, "at most 65536 bytes", "of each job; {{slot}} in it stands for the time that the job is for"},
	{"[[schedule]]", "catch_up", "", `"none", "last" or "all"`, "which jobs are pushed late that could not be for more than 10s: the last that was due, or each"},
	{"[[schedule]]", "catch_up_window", "", backoffTime.String(), "how late"},
	{"[[schedule]]", "exclude", noDefault, `as "2026-12-24", "12-25", "08-01..08-15"`, "days without slots"},
	{"[[schedule]]", "jitter", "", jitterTime.String(), "each job is due later, always by the same part of this"},
	{"[[schedule]]", "script", noDefault, "a PHP file", "what is run from its beginning, in place of a push"},
	{"[[schedule]]", "worker", noDefault, "a PHP file", "a script that is kept running, whose closure is called"},
	{"[[schedule]]", "command", noDefault, "a line for /bin/sh", "what is run in app, in place of a push"},
	{"[[schedule]]", "processes", `1; 4 with overlap = "allow"`, workerProcesses.String(), "runs at once on this node"},
	{"[[schedule]]", "env", noDefault, "", "added to the environment of runs"},
	{"[[schedule]]", "overlap", `"skip"; "allow" for a push`, overlaps, "what a slot does while the last job is open"},
	{"[[schedule]]", "timeout", `"1h"` + orQueue, attemptTime.String(), "of each attempt"},
	{"[[schedule]]", "retries", "0" + orQueue, retryBounds.String(), "attempts after the first"},
	{"[[schedule]]", "backoff", `["10s"]` + orQueue, backoffTime.String(), "waits before them; the last repeats"},
	{"[[schedule]]", "max_crashes", "retries + 1" + orQueue, attemptBounds.String(), "crashes of a worker that fail it"},
	{"[[schedule]]", "expires", noDefault, attemptTime.String(), "so long after its push a job begins no more"},
	{"[[schedule]]", "priority", "4", priorityBounds.String(), "of its jobs, larger first"},
	{"[[schedule]]", "unique_key", noDefault, "at most 256 bytes", "a slot is skipped while a job has this key"},
	{"[[schedule]]", "unique_for", noDefault, attemptTime.String(), "how long a job has it at most"},
	{"[[schedule]]", "tags", noDefault, "at most 16", "of its jobs"},

	{"[websocket]", "listen", "", anAddress + "; port 0: a free one", "sockets of browsers, once there is a [[websocket.app]]"},
	{"[websocket]", "on_web", "", "", "takes sockets and signed requests to /apps/ at [web] listen too"},
	{"[websocket]", "tls", noDefault, "cert and key, PEM files, both or none", "serves over TLS; the files are read again when they change"},
	{"[websocket]", "ping", "", pingTime.String(), "how long a client may be silent before it is asked for a sign of life"},
	{"[websocket]", "max_event_bytes", "", eventBounds.String(), "the largest data of an event from PHP, in bytes"},
	{"[websocket]", "max_pending_bytes", "", pendingBounds.String(), "bytes of events that wait to be written; half of it on one share of the sockets"},
	{"[websocket]", "max_connections", "", connectionBounds.String(), "sockets; 0: as many as the process may have descriptors, less a reserve"},

	{"[websocket]", "max_http_event_bytes", "", eventBounds.String(), "the largest data of an event over HTTP or from a client, in bytes"},
	{"[websocket]", "max_visitor_connections", "", visitorBounds.String(), "sockets of one address, which [web] trusted_proxies may say; this machine's has no bounds"},
	{"[websocket]", "max_visitor_subscriptions", "", visitorBounds.String(), "subscriptions of one address"},
	{"[websocket]", "max_visitor_bytes", "", pendingBounds.String(), "bytes that are kept for the sockets of one address alone"},

	{appTable, "id", noDefault, nameOf + "; unique", "what PHP names the application by"},
	{appTable, "key", noDefault, nameOf + "; unique", "what clients name it by; no secret"},
	{appTable, "secret", noDefault, "1 to 1024 bytes", "signs subscriptions to private channels, and requests of the HTTP API"},
	{appTable, "allowed_origins", "every one", "hosts, as \"example.org\", \"*.example.org\" or \"*\"", "whose pages may connect"},
	{appTable, "disabled", "", "", "refuses its sockets and requests"},
	{appTable, "max_connections", "", connectionBounds.String(), "its sockets; 0: as many as the hub takes"},
	{appTable, "max_members", "", memberBounds.String(), "users on a presence channel"},
	{appTable, "max_client_events", "", clientBounds.String(), "events that a client may send in a second; 0: none"},
	{appTable, "subscription_count", "", "", "tells the subscribers of a channel how many they are"},

	{"[admin]", "listen", "", anAddress + "; port 0: a free one", "health, status and metrics, and the API for who has a token; not on loopback it wants tls and tokens"},
	{"[admin]", "socket", "that of [node] socket with -admin, as \"pogod-admin.sock\"", fmt.Sprintf("a path of at most %d bytes", MaxSocketPath), "the unix socket over which the commands speak to the node; its owner may do everything"},
	{"[admin]", "group", noDefault, "the name of a group that the node's user is in", "whose members may use socket, too, which must be in a directory that they can enter"},
	{"[admin]", "tls", noDefault, "cert and key, PEM files, both or none", "serves over TLS; the files are read again when they change"},
	{"[admin]", "tokens", noDefault, "name, role and hash of each, no name twice", "who may use the API at listen, as \"pogod admin token\" prints it; without one nobody, but in development mode on loopback whoever can connect"},

	{"[cluster]", "listen", "", anAddress + "; port 0: a free one", "where the other nodes connect to, once the node is in a cluster"},
	{"[cluster]", "advertise", "listen", anAddress + " that others can reach", "the address by which the other nodes reach this one"},
	{"[cluster]", "join", noDefault, "addresses, none twice", "more addresses to look for members at"},
}

// String writes bounds as the documentation has them.
func (b bounds) String() string {
	if b.most == countBounds.most {
		return fmt.Sprintf("%d to 2^60", b.least)
	}
	return fmt.Sprintf("%d to %d", b.least, b.most)
}

// String writes bounds as the documentation has them.
func (s stretch) String() string { return short(s.least) + " to " + short(s.most) }

// Keys returns every key that is built, in the order of the documentation.
func Keys() []Key {
	built := builtKeys()
	all := make([]Key, 0, len(abouts))
	for _, a := range abouts {
		f := built[a.table][a.key]
		k := Key{Table: a.table, Name: a.key, Type: f.typ, Default: a.def, Bounds: a.bounds, Meaning: a.meaning, Effect: effect(a.table, a.key)}
		if f.get != nil && k.Default == "" {
			k.Default = TOML(plainly(f.get()))
		}
		if !strings.HasPrefix(a.table, "[[") {
			k.Env = variable(a.table, a.key, f)
		}
		all = append(all, k)
	}
	return all
}

// builtKeys are the keys that are decoded, by their tables, with their defaults.
func builtKeys() map[string]fields {
	w, p, s, a := newWorker(), newPool(), newSchedule(), newWebsocketApp()
	built := map[string]fields{"[[worker]]": workerFields(&w), "[[pool]]": poolFields(&p), "[[schedule]]": scheduleFields(&s), appTable: websocketAppFields(&a)}
	for _, t := range tables(defaults(true)) {
		built[t.name] = t.keys
	}
	for _, keys := range built {
		maps.DeleteFunc(keys, func(_ string, f field) bool { return f.set == nil })
	}
	return built
}

// TOML writes a Setting's value as the file would have it, on one line, with $${ for
// ${.
func TOML(v any) string {
	switch v := v.(type) {
	case string:
		return quoted(v)
	case []string:
		list := make([]string, 0, len(v))
		for _, s := range v {
			list = append(list, quoted(s))
		}
		return "[" + strings.Join(list, ", ") + "]"
	case []map[string]string:
		list := make([]string, 0, len(v))
		for _, m := range v {
			list = append(list, TOML(m))
		}
		return "[" + strings.Join(list, ", ") + "]"
	case map[string]string:
		if len(v) == 0 {
			return "{}"
		}
		var list []string
		for _, name := range slices.Sorted(maps.Keys(v)) {
			list = append(list, keyText(name)+" = "+quoted(v[name]))
		}
		return "{ " + strings.Join(list, ", ") + " }"
	}
	return fmt.Sprint(v)
}

// quoted is literal for a value, in which ${ would stand for a variable.
func quoted(s string) string { return literal(strings.ReplaceAll(s, "${", "$${")) }

// keyText writes a key of TOML, which needs no quotes when it is a plain word.
func keyText(s string) string {
	word := func(r rune) bool {
		return r == '_' || r == '-' || 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' || '0' <= r && r <= '9'
	}
	if s == "" || strings.ContainsFunc(s, func(r rune) bool { return !word(r) }) {
		return literal(s)
	}
	return s
}

// literal writes a basic string of TOML.
func literal(s string) string {
	var b strings.Builder
	b.WriteByte('"')
	for _, r := range strings.ToValidUTF8(s, "\uFFFD") {
		switch {
		case r == '"' || r == '\\':
			b.WriteString(`\` + string(r))
		case r < ' ' || r >= 0x7f && r < 0xa0: // a terminal would take them for commands
			fmt.Fprintf(&b, `\u%04X`, r)
		default:
			b.WriteRune(r)
		}
	}
	b.WriteByte('"')
	return b.String()
}

// TableHeader writes the header of a Setting's table as the file would have it: the
// name of a queue may need quotes.
func TableHeader(table string) string {
	name, ok := strings.CutPrefix(table, "[queue.")
	if !ok {
		return table
	}
	return "[queue." + keyText(strings.TrimSuffix(name, "]")) + "]"
}
