package config

import (
	"runtime"
	"strings"
	"time"

	"pogod/internal/phpini"
)

// This file has one row for each key: its name; its type, place in Config, default and rule; when a change of it
// takes effect; and its meaning. Everything else follows from the row.

const (
	defaultName                 = "default" // of a worker or a pool, and the queue that always exists
	defaultScript               = "queue-worker.php"
	defaultPoolScript           = "dispatch-worker.php"
	defaultCluster              = "127.0.0.1:8083"
	defaultProcesses            = 4
	defaultProcessesDevelopment = 2

	notSet = -1 // marks a number whose default depends on other keys
	year   = 8760 * time.Hour
)

func (n *Node) keys() []key {
	return []key{
		row("name", text(&n.Name, "", aName).byDefault("the host name"), Restart,
			"The name of the node, shown beside its id."),
		row(includeKey, path(&n.Include, "", aPath), Live,
			"The application's own pogod.toml, which is read too. This file's keys win."),
		row("data_dir", path(&n.DataDir, "", aPath).byDefault(`".pogod"; in a release, beside the releases`), Restart,
			"Where the node stores everything."),
		row("socket", path(&n.Socket, "", aSocket).byDefault(`"pogod.sock" in data_dir`), Restart,
			"The unix socket that PHP connects to."),
		row("group", text(&n.Group, "", must("a group that the node's user is in", checkGroup)), Restart,
			"Its members may call the PHP functions at socket, which must be in a directory that they can enter."),
		row("mode", text(&n.Mode, ModeProduction, oneOf(ModeDevelopment, ModeProduction)), Live,
			"Chooses some of the other defaults, and whether changed code is reloaded."),
		row("log_level", text(&n.LogLevel, "info", oneOf("debug", "info", "warn", "error")), Live,
			"The lowest level that is logged."),
		row("log_format", text(&n.LogFormat, "text", oneOf("text", "json")), Live, "The format of the log."),
		row("shutdown_timeout", duration(&n.ShutdownTimeout, 10*time.Minute, lasting(0, time.Hour)), Live,
			"How long running jobs may continue after SIGTERM. 0s interrupts them."),
		row("push_timeout", duration(&n.PushTimeout, 10*time.Second, lasting(time.Second/10, 10*time.Minute)), Live,
			"How long a push waits for its commit."),
		row("min_free_bytes", integer(&n.MinFreeBytes, 256<<20, anyCount), Live,
			"While the leader has less free space in data_dir, pushes get the code failed (5). 0 turns this off."),
		row("memory_bytes", integer(&n.MemoryBytes, 0, between(32<<20, 1<<40)).
			optional("the limit of its cgroup, or the machine's memory"), Restart,
			"How much memory the node and its PHP may use. Large calls, events and tasks get shares of it."),
		row("feature_level", integer(&n.FeatureLevel, 0, upToMillion), Restart,
			"Keeps the cluster's feature level from rising above this, so that an upgrade can be undone. "+
				"At least the previous release's level; 0: no limit."),
	}
}

func (p *PHP) keys() []key {
	return []key{
		row("app", path(&p.App, ".", aDirectory), NewPHP, "The root of the application, and PHP's working directory."),
		row("memory_limit", memory(&p.MemoryLimit).byDefault("as in php.ini"), NewPHP, "PHP's memory_limit."),
		row("extension_dir", path(&p.ExtensionDir, "", aDirectory).byDefault("PHP's own"), NewPHP,
			"Where PHP looks for the extensions that php.ini names."),
		row("kill_grace", duration(&p.KillGrace, 30*time.Second, lasting(0, time.Hour)), Live,
			"How long an interrupted job may be stuck in C code before its process is killed. "+
				"Less than 2s counts as 2s."),
		row("idle_timeout", duration(&p.IdleTimeout, 30*time.Second, lasting(100*time.Millisecond, 24*time.Hour)), NewPHP,
			"With max_processes: how long a process must be unneeded before it is retired."),
		row("hang_timeout", duration(&p.HangTimeout, 5*time.Minute, lasting(0, 24*time.Hour)), NewPHP,
			"A worker's process that asks for no job for so long, outside a job and while jobs wait, is replaced. "+
				"It is killed after as long again. 0s: never."),
		row("slow_page", duration(&p.SlowPage, 0, aSlowLimit), NewPHP,
			"A page that takes longer than this logs its PHP stack, once. 0s turns this off."),
		row("slow_job", duration(&p.SlowJob, 0, aSlowLimit), NewPHP,
			"A job, a run or a task that takes longer than this logs its PHP stack, once. 0s turns this off."),
		row("fork", boolean(&p.Fork, true), NewPHP,
			"Fork PHP processes from one that has started PHP. They then share its opcache and APCu."),
		row("watch", boolean(&p.Watch, true), Live, "In development mode, reload PHP when a PHP file changes."),
		row("ini", ini(&p.Ini, `"opcache.enable" = true`, phpini.Check), NewPHP,
			"Settings that override php.ini."),
	}
}

func (w *Web) keys() []key {
	// A page waits for its database or a commit half of the time.
	processes := min(max(4, 2*runtime.GOMAXPROCS(0)), MaxProcesses)

	return append([]key{
		row("enabled", boolean(&w.Enabled, true), Restart, "Serve pages."),
		row("listen", address(&w.Listen, "127.0.0.1:8080", aListener), Restart, "The address of the web server."),
		row("root", text(&w.Root, "public", aPath).within("a directory in app"), NewPHP, "The document root."),
		row("index", text(&w.Index, "index.php", must("a file in root", checkIndex)), NewPHP,
			"The script that answers every path that is not a file."),
		row("scripts", texts(&w.Scripts, []string{ScriptsOfRoot}, `["index.php", "admin/"]`, checkScripts).
			within("scripts and folders under root").noting(&w.ScriptsChosen), NewPHP,
			"The scripts that run when a path names them. The index script always runs."),
		row("worker", text(&w.Worker, "", aPath).within("a PHP file in app"), NewPHP,
			"Turns on worker mode: this script starts once and answers every path that is not a file."),
		row("processes", integer(&w.Processes, processes, between(1, MaxProcesses)).
			byDefault("twice the processors, at least 4"), NewPHP,
			"The number of PHP processes for pages. Each answers one request at a time."),
		maxProcessesRow(&w.MaxProcesses, "requests"),
		row("access_log", path(&w.AccessLog, "", must(`"off", "log" or a path`, checkAccessLog), AccessOff, AccessLog).
			byDefault(`"off", in development mode "log"`), NewPHP,
			"Write a line for each request, to the node's log or as JSON to a file."),
		tlsRow(&w.TLS, NewPHP),
		row("timeout", duration(&w.Timeout, 5*time.Minute, lasting(0, 24*time.Hour)).noting(&w.TimeoutChosen), NewPHP,
			"How long a page may run in real time. set_time_limit(0) lifts it for one page, and 0s for all. "+
				"Without this key, a longer max_execution_time wins, and so does one of 0."),
		row("finish_timeout", duration(&w.FinishTimeout, 30*time.Second, lasting(time.Second, time.Hour)).
			noting(&w.FinishChosen), NewPHP,
			"How long a worker script may continue after its loop. A script that has answered HEAD is aborted after "+
				"this time. If you set it, it also limits a script after fastcgi_finish_request()."),
		row("env", environment(&w.Env), NewPHP, "Variables added to $_SERVER and getenv() of pages."),
		row("trusted_proxies", addresses(&w.TrustedProxies, `["10.0.0.0/8", "192.0.2.7"]`, checkProxies).
			within("addresses and networks, each once"), NewPHP,
			"The proxies whose X-Forwarded-For and X-Forwarded-Proto are trusted."),
		row("forwarded_host", boolean(&w.ForwardedHost, false).noting(&w.HostChosen), NewPHP,
			"Show pages the host and port that a trusted proxy names in X-Forwarded-Host and X-Forwarded-Port."),
		row("forwarded_prefix", boolean(&w.ForwardedPrefix, false).noting(&w.PrefixChosen), NewPHP,
			"Show pages the path that a trusted proxy has removed, and names in X-Forwarded-Prefix."),
		row("compress", boolean(&w.Compress, true), NewPHP,
			"Compress pages and files of text with zstd or gzip, for clients that accept it."),
		row("index_html", boolean(&w.IndexHTML, true), NewPHP,
			"Serve the index.html of a directory that has no index script."),
		row("accel_redirect", directories(&w.AccelRedirect), NewPHP,
			"The directories from which a page may send a file with X-Accel-Redirect."),
		row("max_visitor_bytes", integer(&w.MaxVisitorBytes, 2<<30, between(1, 8<<30)), NewPHP,
			"How much disk space the request bodies and the unread answers of one address may take."),
	}, w.HTTPS.keys()...)
}

func maxProcessesRow(to *int, work string) key {
	return row("max_processes", integer(to, 0, between(1, MaxProcesses)).optional("as processes"), NewPHP,
		"Processes are added up to this number while "+work+" wait, and retired when they are idle.")
}

func tlsRow(t *TLS, effect Effect) key {
	return row("tls", certificate(t), effect, "Serve over TLS. The files are read again when they change.")
}

func (q *Queues) keys() []key {
	autoCreate := row("auto_create", boolean(&q.AutoCreate, false).byDefault("false, without a file true"), Live,
		"A push to an unknown queue creates it. Only in [queue].")
	return append([]key{autoCreate}, q.Defaults.keys()...)
}

func (q *Queue) keys() []key {
	return []key{
		row("max_payload_bytes", integer(&q.MaxPayloadBytes, 1<<20, aPayloadSize), Live, "The largest job payload."),
		row("visibility_timeout", duration(&q.VisibilityTimeout, 90*time.Second, aTimeLimit).noting(&q.TimeoutChosen),
			Live, "The hard time limit of an attempt."),
		row("max_attempts", integer(&q.MaxAttempts, 3, upToMillion), Live,
			"A job fails after this many attempts. 0 means no limit."),
		row("max_crashes", integer(&q.MaxCrashes, 3, upToMillion), Live,
			"A job fails after it has crashed its PHP process this many times. 0 means no limit."),
		row("backoff", waits(&q.Backoff, time.Second, 10*time.Second), Live,
			"The waits before the second attempt, the third and so on. The last one repeats. [] means no wait."),
		row("max_failed", integer(&q.MaxFailed, 0, anyCount), Live,
			"How many of the newest failed jobs are kept, beside children whose parent may need them. 0 keeps all."),
		row("retain_failed", duration(&q.RetainFailed, 0, upToYear), Live,
			"How long a failed job is kept. A child stays while its parent may need it. 0s keeps it forever."),
		row("failed_to", text(&q.FailedTo, "", must("the name of a queue", checkFailedTo)), Live,
			`The queue that gets a dead letter for each failed job. Naming it declares it. "" means none.`),
		row("max_completed", integer(&q.MaxCompleted, 25_000, upToMillion).noting(&q.MaxCompletedChosen), Live,
			"How many completed jobs are kept. 0 keeps none."),
		row("max_completed_bytes", integer(&q.MaxCompletedBytes, 32<<20, anyCount).noting(&q.MaxCompletedBytesChosen),
			Live, "The total size of the completed jobs. 0 means no limit."),
		row("retain_completed", duration(&q.RetainCompleted, 7*24*time.Hour, upToYear), Live,
			"How long a completed job is kept. 0s means no limit."),
		row("max_idempotency_keys", integer(&q.MaxIdempotencyKeys, 1_000_000, anyCount), Live,
			"How many idempotency keys are kept, each for a day. 0 means no limit."),
		row("max_messages", integer(&q.MaxMessages, 0, anyCount), Live,
			"How many ready, delayed and reserved jobs the queue holds. 0 means no limit."),
		row("max_bytes", integer(&q.MaxBytes, 0, anyCount), Live,
			"The total size of the payloads and steps of the ready, delayed and reserved jobs. 0 means no limit."),
		row("parked", boolean(&q.Parked, false), Live,
			"Its jobs are meant to wait: this node reports neither their wait nor a missing worker."),
		row("concurrency", integer(&q.Concurrency, 0, upToMillion), Live,
			"How many of its jobs run at a time, in the whole cluster. 0 means no limit."),
		row("rate", rate(&q.Rate), Live,
			`How many of its jobs start in a time, in the whole cluster. They are spread evenly. "" means no limit.`),
		row("group_concurrency", integer(&q.GroupConcurrency, 0, upToMillion), Live,
			"How many jobs of each group run at a time. With 1 they also run in order. 0 means no limit."),
		row("group_rate", rate(&q.GroupRate), Live, `How many jobs of each group start in a time. "" means no limit.`),
	}
}

// sharedKeys are those of both [[worker]] and [[pool]].
func (h *Host) sharedKeys(script, nameMeaning string) []key {
	return []key{
		row("name", text(&h.Name, defaultName, aUniqueName), NewPHP, nameMeaning),
		row("script", text(&h.Script, script, aScript), NewPHP, "The script that runs the jobs or tasks."),
		row("processes", integer(&h.Processes, notSet, aProcessCount).byDefault("4, in development mode 2"), NewPHP,
			"How many processes run the script on this node. With 0 you start them with the php command."),
		maxProcessesRow(&h.MaxProcesses, "jobs or tasks"),
		row("env", environment(&h.Env), NewPHP, "Variables added to $_SERVER and getenv()."),
		row("memory_limit", memory(&h.MemoryLimit).byDefault("as in [php]"), NewPHP, "The script's memory_limit."),
		row("ini", ini(&h.Ini, `"date.timezone" = "UTC"`, checkWorkerIni), NewPHP,
			"PHP settings for this script. Only those that can change while PHP runs."),
	}
}

func (w *Worker) keys() []key {
	return append(w.sharedKeys(defaultScript, "The name of the worker in the status and the log."),
		row("queues", texts(&w.Queues, []string{defaultName}, `["high", "default"]`, checkQueues).
			within("at least one, each once"), Live,
			`The queues that it takes jobs from, the most urgent first. "tenant-*" stands for all that begin so.`),
		budgetRow(&w.Budget, NewPHP),
		row("max_jobs", integer(&w.MaxJobs, 0, upToMillion), Live,
			"The script is restarted after this many jobs. 0 means never."),
		row("work_ahead", switched(&w.WorkAhead, Off), Live,
			`Short jobs do not wait for the disk. "auto" is true on a single node, and false in a cluster. `+
				"After a power cut, or if a node of a cluster dies, more jobs spend an attempt."))
}

func (p *Pool) keys() []key {
	return append(p.sharedKeys(defaultPoolScript, "The name of the pool in pogo_dispatch."),
		row("max_wait", duration(&p.MaxWait, 30*time.Second, lasting(time.Millisecond, time.Hour)), Live,
			"How long a task may wait for a process."),
		row("timeout", duration(&p.Timeout, 5*time.Minute, lasting(0, year)), Live,
			"How long a task may run, in real time. Then it is interrupted. 0s means no limit."),
		row("finish_tasks", boolean(&p.FinishTasks, true), Live,
			"A task that has begun runs to its end, also after its caller has timed out or ended. "+
				"With false it is interrupted then."))
}

func (s *Schedule) keys() []key {
	const orQueue = "; for a push, as in the queue"
	overlaps := oneOf(OverlapSkip, OverlapQueue, OverlapAllow, OverlapReplace)

	return []key{
		row("name", text(&s.Name, "", aUniqueName), Live, "The name of the schedule."),
		row("id", text(&s.ID, "", aUniqueName).byDefault("its name"), Live,
			"Set it to the old name to keep the history, H and jitter of a renamed schedule."),

		// When. Package slots checks these together.
		row("cron", text(&s.Cron, "", must(`[second] minute hour day month weekday, or such as "@daily"`, notEmpty)),
			Live, "When its jobs are pushed. Set only one of cron, every and at."),
		row("every", duration(&s.Every, 0, lasting(time.Second, year)).byDefault("none"), Live,
			"The time between its jobs, in whole seconds."),
		row("at", text(&s.At, "", must(`such as "2026-12-31 23:59"`, notEmpty)), Live, "When its only job is pushed."),
		row("timezone", text(&s.Timezone, "UTC", must(`such as "Europe/Lisbon"`, notEmpty)), Live,
			"The time zone of cron and at."),
		row("exclude", texts(&s.Exclude, nil, `["12-25"]`, func([]string) error { return nil }).
			within(`such as "2026-12-24", "12-25" or "08-01..08-15"`), Live, "Days without slots."),
		row("jitter", duration(&s.Jitter, 0, lasting(0, 24*time.Hour)), Live,
			"Delays each job, always by the same fraction of this time."),
		row("catch_up", text(&s.CatchUp, CatchUpLast, oneOf(CatchUpNone, CatchUpLast, CatchUpAll)), Live,
			"Which slots still get their job when they are more than 10s late."),
		row("catch_up_window", duration(&s.CatchUpWindow, time.Hour, upToYear), Live, "How late such a slot may be."),
		row("overlap", text(&s.Overlap, "", overlaps).byDefault(`"skip"; for a push, "allow"`), Live,
			"What a slot does when the previous job has not ended."),

		// What.
		row("queue", text(&s.Queue, defaultName, aName), Live, "The queue of its jobs. Naming it declares it."),
		row("payload", text(&s.Payload, "", must("at most 65536 bytes", checkTemplate)), Live,
			"The payload of each job. {{slot}} is replaced by the time of the slot."),
		row("script", text(&s.Script, "", aScript), Live, "Run this script instead of pushing a job."),
		row("worker", text(&s.Worker, "", aScript), NewPHP, "Keep this script running, and call its closure."),
		row("command", text(&s.Command, "", must("a line for /bin/sh", notEmpty)), Live,
			"Run this command in app instead of pushing a job."),
		row("processes", integer(&s.Processes, notSet, aProcessCount).optional(`1; 4 with overlap = "allow"`), Live,
			"How many runs this node has at once, before max_processes adds any."),
		row("max_processes", integer(&s.MaxProcesses, 0, between(1, MaxProcesses)).
			optional("64; for a script or a command, processes if that is set"), Live,
			`With overlap = "allow": processes are added up to this number while runs wait, and memory allows.`),
		row("env", environment(&s.Env), Live, "Variables added to the environment of runs."),
		row("voters_only", boolean(&s.VotersOnly, false).byDefault(`false, for "pogod backup" true`), Live,
			"Worker nodes get none of its runs."),

		// The options of its jobs.
		row("timeout", duration(&s.Timeout, 0, aTimeLimit).optional(`"1h"`+orQueue), Live,
			"The time limit of each attempt."),
		row("retries", integer(&s.Retries, notSet, between(0, 1000)).optional("0"+orQueue), Live,
			"How many attempts may follow the first."),
		row("at_most_once", boolean(&s.AtMostOnce, false).byDefault("true for a run with one attempt"), Live,
			"A job that has begun is never repeated, even if its node stops or is lost."),
		row("backoff", waits(&s.Backoff).optional(`["10s"]`+orQueue), Live,
			"The waits before the retries. The last one repeats."),
		row("max_crashes", integer(&s.MaxCrashes, notSet, upToMillion).optional("retries + 1"+orQueue), Live,
			"A job fails after it has crashed its worker this many times."),
		row("expires", duration(&s.Expires, 0, aTimeLimit).optional("none"), Live,
			"A job does not start later than this after its push."),
		row("priority", integer(&s.Priority, notSet, between(0, 9)).optional("4"), Live,
			"The priority of its jobs. Higher ones run first."),
		row("unique_key", text(&s.UniqueKey, "", upTo(maxUniqueKey)), Live, "Skip a slot while a job holds this key."),
		row("unique_for", duration(&s.UniqueFor, 0, aTimeLimit).optional("none"), Live,
			"The longest time that a job holds its unique key."),
		row("tags", texts(&s.Tags, nil, `["reports"]`, checkTags).within("at most 16"), Live, "The tags of its jobs."),
	}
}

func (d *Daemon) keys() []key {
	return []key{
		row("name", text(&d.Name, "", aUniqueName), Live, "The name of the daemon in the status and the log."),
		row("command", text(&d.Command, "", must("a line for /bin/sh", checkCommand)), Live,
			"The command that the node keeps running. It must stay in the foreground."),
		row("directory", text(&d.Directory, ".", aPath).within("a directory, relative to app"), Live,
			"Where the command starts."),
		row("env", environment(&d.Env), Live, "Variables added to the environment of the command."),
		row("stdin_open", boolean(&d.StdinOpen, false), Live,
			"Keeps the command's standard input open, as supervisor does. Otherwise it is /dev/null."),
		row("stop_signal", stopSignal(&d.StopSignal), Live,
			"The signal that asks the command, and all that it has started, to stop. Its name may begin with SIG."),
		row("stop_timeout", duration(&d.StopTimeout, 10*time.Second, lasting(0, time.Hour)), Live,
			"How long after that signal they are killed. When the node stops, shutdown_timeout limits this too."),
	}
}

func (w *Websocket) keys() []key {
	return []key{
		row("listen", address(&w.Listen, "127.0.0.1:8081", aListener), Restart,
			"The address of the hub. It listens only if there is a [[websocket.app]]."),
		row("on_web", boolean(&w.OnWeb, true), Restart,
			"Also accept sockets, and signed requests to /apps/, at [web] listen."),
		tlsRow(&w.TLS, Restart),
		row("ping", duration(&w.Ping, 30*time.Second, lasting(time.Second, time.Hour)), Restart,
			"How long a client may be silent before the hub pings it."),
		row("max_event_bytes", integer(&w.MaxEventBytes, 256<<10, between(1, MaxEventBytes)), Restart,
			"The largest data size of an event from PHP."),
		row("max_http_event_bytes", integer(&w.MaxHTTPEventBytes, 10<<10, between(1, MaxEventBytes)), Restart,
			"The largest data size of an event from the HTTP API or from a client."),
		row("max_batch_events", integer(&w.MaxBatchEvents, 10_000, between(1, 10_000)), Restart,
			"How many events a batch of the HTTP API may have."),
		row("max_event_channels", integer(&w.MaxEventChannels, 100_000, between(1, 100_000)), Restart,
			"How many channels an event from the HTTP API may have."),
		row("max_pending_bytes", integer(&w.MaxPendingBytes, 64<<20, between(1, 1<<40)), Restart,
			"The total size of the events that wait to be written. One shard of the sockets may use half of it."),
		row("max_connections", integer(&w.MaxConnections, 0, between(0, 10_000_000)), Restart,
			"How many sockets the hub accepts. 0 means the limit of open files, less a reserve."),

		row("max_visitor_connections", integer(&w.MaxVisitorConnections, 1000, between(1, 10_000_000)), Restart,
			"How many sockets one address may have (see [web] trusted_proxies). This machine has no limit."),
		row("max_visitor_subscriptions", integer(&w.MaxVisitorSubscriptions, 20_000, between(1, 10_000_000)), Restart,
			"How many subscriptions one address may have."),
		row("max_visitor_bytes", integer(&w.MaxVisitorBytes, 8<<20, between(1, 1<<40)), Restart,
			"How much the hub holds in memory only for the sockets of one address."),

		row("history", duration(&w.History, 2*time.Minute, lasting(time.Second, time.Hour)), Restart,
			"How long events are kept for clients and nodes that were away."),
		row("max_history_events", integer(&w.MaxHistoryEvents, 1000, between(1, 100_000)), Restart,
			"How many events are kept for one channel."),
		row("max_history_bytes", integer(&w.MaxHistoryBytes, 1<<20, between(1, 2<<20)), Restart,
			"How many bytes are kept for one channel. All channels together may keep max_pending_bytes."),
	}
}

func (a *WebsocketApp) keys() []key {
	return []key{
		row("id", text(&a.ID, "", aUniqueName), Restart, "The name of the app in PHP."),
		row("key", text(&a.Key, "", aUniqueName), Restart, "The name of the app for clients. It is not a secret."),
		row("secret", secret(&a.Secret, must("1 to 1024 bytes", checkAppSecret)), Restart,
			"Signs subscriptions to private channels, and requests to the HTTP API."),
		row("allowed_origins", addresses(&a.AllowedOrigins, `["example.org", "*.example.org"]`, checkOrigins).
			within(`such as "example.org", "*.example.org" or "*"`).byDefault("all"), Restart,
			"The hosts whose pages may connect."),
		row("disabled", boolean(&a.Disabled, false), Restart, "Refuse the sockets and requests of this app."),
		row("max_connections", integer(&a.MaxConnections, 0, between(0, 10_000_000)), Restart,
			"How many sockets the app may have. 0 means as many as the hub accepts."),
		row("max_members", integer(&a.MaxMembers, 1000, between(1, 10_000)), Restart,
			"How many users a presence channel may have."),
		row("max_client_events", integer(&a.MaxClientEvents, 10, between(0, 10_000)), Restart,
			"How many events a client may send per second. 0 allows none."),
		row("subscription_count", boolean(&a.SubscriptionCount, false), Restart,
			"Tell the subscribers of a channel how many there are."),

		row("webhook_url", text(&a.WebhookURL, "", must("an http or https URL", checkWebhookURL)), Restart,
			"Where webhooks are posted. They wait in the queue "+WebhookQueue+"."),
		row("webhook_events", texts(&a.WebhookEvents, webhookEvents[:4:4], `["member_added"]`, checkWebhookEvents).
			within("of "+strings.Join(webhookEvents, ", ")), Restart,
			"What the webhooks report."),
	}
}

func (n *Notices) keys() []key {
	return []key{
		row("webhook_url", formedSecret(&n.WebhookURL, must("an http or https URL", checkWebhookURL)), Live,
			"Where notices of long waits, failures and schedules are posted. It is treated as a secret."),
		row("secret", secret(&n.Secret, must("1 to 1024 bytes", checkAppSecret)), Live, "Signs each notice."),
		row("wait", duration(&n.Wait, 5*time.Minute, aWait), Live,
			"A job that has been ready for longer than this causes a notice. 0s turns this off."),
		row("queue_waits", queueWaits(&n.QueueWaits), Live, `Another wait for some queues, as { reports = "1h" }.`),
		row("outbox_wait", duration(&n.OutboxWait, time.Minute, aWait), Live,
			"A row that has waited in an outbox for longer than this causes a notice. 0s turns this off."),
		row("remote_silence", duration(&n.RemoteSilence, time.Hour, lasting(0, year)), Live,
			"A remote worker's job that has neither ended nor got more time for this long causes a notice. "+
				"0s turns this off."),
		row("backup_age", duration(&n.BackupAge, 36*time.Hour, lasting(0, year)), Live,
			"Once \"pogod backup --dir\" has run, a last good backup older than this causes a notice. 0s turns this off."),
		row("failures", integer(&n.Failures, 10, upToMillion), Live,
			"This many failed jobs of one queue within failures_within cause a notice. 0 turns this off."),
		row("page_failures", integer(&n.PageFailures, 10, upToMillion), Live,
			"This many failed pages in the cluster within failures_within cause a notice. 0 turns this off."),
		row("failures_within", duration(&n.FailuresWithin, 5*time.Minute, lasting(time.Second, time.Hour)), Live,
			"The time in which failures are counted."),
		row("slow_disks", boolean(&n.SlowDisks, true), Live, "A node whose disk is slow causes a notice."),
		row("over_after", duration(&n.OverAfter, 2*time.Minute, lasting(100*time.Millisecond, 24*time.Hour)), Live,
			"How long all must be well before a notice says that it is over."),
		row("dashboard_url", text(&n.DashboardURL, "", must("an http or https URL", checkDashboardURL)), Live,
			"Where people open the dashboard. Notices link to it."),
	}
}

func (a *Admin) keys() []key {
	return []key{
		row("listen", address(&a.Listen, "127.0.0.1:8082", aListener), Restart,
			"The address of health, status, metrics and the API. Outside loopback it needs tls and tokens."),
		row("socket", path(&a.Socket, "", aSocket).byDefault(`[node] socket with -admin, "pogod-admin.sock"`), Restart,
			"The unix socket that the commands use. Its owner may do everything."),
		row("group", text(&a.Group, "", must("a group that the node's user is in", checkGroup)), Restart,
			"Its members may use the socket too. The socket must be in a directory that they can enter."),
		tlsRow(&a.TLS, Restart),
		row("tokens", adminTokens(&a.Tokens), Live,
			"Who may use the API at listen. With no token nobody may, except on loopback in development mode."),
		row("idle_timeout", duration(&a.IdleTimeout, time.Minute, lasting(30*time.Second, 24*time.Hour)), Restart,
			"How long a connection to listen stays open without a request. Keep it above a load balancer's."),
		row("metrics_by_name", boolean(&a.MetricsByName, false), Live,
			"Give the 200 busiest names of jobs their own series in /metrics, 16 for each."),
	}
}
