package metrics

import "github.com/prometheus/client_golang/prometheus"

// metric describes one family: its name after "pogod_", its help, and its labels.
type metric struct {
	desc *prometheus.Desc
	kind prometheus.ValueType
}

// family is a metric as docs/reference/metrics.md lists it.
type family struct {
	kind, name, help string
	labels           []string
}

var families []family

func describe(kind, name, help string, labels []string) *prometheus.Desc {
	families = append(families, family{kind, "pogod_" + name, help, labels})
	return prometheus.NewDesc("pogod_"+name, help, labels, nil)
}

func gauge(name, help string, labels ...string) metric {
	return metric{describe("gauge", name, help, labels), prometheus.GaugeValue}
}

func counter(name, help string, labels ...string) metric {
	return metric{describe("counter", name+"_total", help, labels), prometheus.CounterValue}
}

// histogram describes a family that sink.times fills.
func histogram(name, help string, labels ...string) metric {
	return metric{describe("histogram", name, help, labels), prometheus.GaugeValue}
}

var (
	buildInfo = gauge("build_info", "The build of this binary; always 1.", "version", "go", "php", "revision")
	ready     = gauge("ready", "1 when the node accepts pushes and its PHP is up, as /readyz says.")
	readAge   = gauge("read_age_seconds",
		"How old the queue statistics may be: the time since a leader confirmed this node's state.")

	raftLeader    = gauge("raft_is_leader", "1 on the leader.")
	raftTerm      = gauge("raft_term", "The current term.")
	raftCommitted = gauge("raft_commit_index", "Last index of the log that a quorum has.")
	raftApplied   = gauge("raft_applied_index", "Last index of the log that this node has applied.")
	memberUp      = gauge("member_up", "1 when the connection to the member is up, or it is this node.", "member")
	memberLag     = gauge("member_lag_entries", "Entries that the member is behind, as far as this node knows.",
		"member")

	clockOffset = gauge("clock_offset_seconds", "How far the clock of a node is ahead of the median of the "+
		"voters' clocks, as this node measures it; absent while it is not known.", "member")
	certificateExpires = gauge("certificate_expiry_timestamp_seconds", "When this node's cluster certificate "+
		"expires. It is renewed a year before. Absent on a single node.")
	tlsExpires = gauge("tls_certificate_expiry_timestamp_seconds",
		"When a certificate from the configuration expires, or that of a domain. pogod renews only the latter.", "of")
	tlsLifetime = gauge("tls_certificate_lifetime_seconds",
		"For how long such a certificate is valid in all, so that an alert can suit short-lived ones.", "of")
	uncertified = gauge("domains_without_certificate", "How many of [web] domains this node cannot serve yet.")
	clockAhead  = gauge("cluster_time_ahead_seconds",
		"How far cluster time is ahead of the median of the voters' clocks. While ahead, it runs at half speed.")

	definitionsDiffer = gauge("definitions_differ",
		"1 while the queues are defined by another node's configuration, which differs from this node's.")

	queueJobs   = gauge("cluster_queue_jobs", "Jobs in the queue, by state, in the cluster.", "queue", "state")
	queueOldest = gauge("cluster_queue_oldest_pending_timestamp_seconds",
		"When the job that is next in line was pushed; absent while none is ready.", "queue")
	queueWaiting = gauge("cluster_queue_waiting_since_timestamp_seconds",
		"When the job that has waited longest became ready, after any delay; absent while none is ready.", "queue")
	queueEnqueued  = counter("cluster_queue_enqueued", "Jobs accepted.", "queue")
	queueDelivered = counter("cluster_queue_deliveries", "Jobs handed to a worker.", "queue")
	queueAcked     = counter("cluster_queue_acked", "Jobs acked.", "queue")
	queueReleased  = counter("cluster_queue_released", "Jobs released, by their handler or by the node.", "queue")
	queueFailed    = counter("cluster_queue_failed", "Jobs that failed.", "queue")
	queueDropped   = counter("cluster_queue_dropped", "Pushes refused.", "queue", "reason")
	queuePaused    = gauge("cluster_queue_paused", "1 while the queue is paused: it accepts jobs but delivers none.",
		"queue")
	queueDeleted    = counter("cluster_queue_deleted", "Jobs deleted while they waited or ran.", "queue")
	queuePurged     = counter("cluster_queue_purged", "Failed jobs deleted.", "queue")
	queueTrimmed    = counter("cluster_queue_trimmed", "Failed jobs deleted for max_failed or retain_failed.", "queue")
	queueExpired    = counter("cluster_queue_expired", "Jobs that failed because they expired.", "queue")
	queueDuplicates = counter("cluster_queue_duplicates", "Pushes whose key matched an earlier job.", "queue")
	queueKeys       = gauge("cluster_queue_idempotency_keys", "Idempotency keys that are kept.", "queue")
	queueRetried    = counter("cluster_queue_retried", "Failed jobs that were retried.", "queue")
	queueErrors     = counter("cluster_queue_backend_errors",
		"Calls that answered 5 because of a problem of the node.", "queue")
	queuePostponed = counter("cluster_queue_postponed", "Jobs put back without spending an attempt.", "queue")
	queueGroups    = gauge("cluster_queue_groups", "Groups that have jobs, a hold, or a rate that has not recovered.",
		"queue")
	queueWaits = gauge("cluster_queue_waits",
		"1 while the queue has ready jobs and none may start, with its waits_for; absent otherwise.", "queue", "reason")
	queueBacklog = gauge("cluster_queue_backlog_jobs",
		"Jobs that have or want a worker: the reserved ones, and the ready ones unless the queue is paused or held.",
		"queue")
	queueUnserved = gauge("cluster_queue_unserved",
		"1 while the queue has ready jobs that no worker takes; absent otherwise. At most 1,000 series.", "queue")
	queuesOmitted = gauge("cluster_queues_omitted",
		"Queues that have no series here. Only the first 1,000 by name have series.")

	scheduleFired  = counter("cluster_schedule_fired", "Slots of the schedule whose job was pushed.", "schedule")
	scheduleMissed = counter("cluster_schedule_missed", "Slots of the schedule that had no job.", "schedule")
	scheduleLate   = gauge("cluster_schedule_lateness_seconds",
		"How long after its slot the schedule's last job was pushed; absent before the first.", "schedule")
	scheduleNext = gauge("cluster_schedule_next_timestamp_seconds",
		"The next slot of the schedule, which is in the past while it is due; "+
			"absent if there is none, or the schedule is paused.", "schedule")
	scheduleRefused = gauge("cluster_schedule_refused",
		"1 while the job of a slot that is due cannot be pushed.", "schedule")
	scheduleTroubled = gauge("cluster_schedule_troubled_tasks",
		"Its scheduled tasks that fail, hang or are overdue.", "schedule")
	scheduleSkipped = counter("cluster_schedule_skipped", "Slots left out for overlap or a unique key.", "schedule")
	scheduleFailed  = counter("cluster_schedule_failed", "Runs that failed with no retry left.", "schedule")
	scheduleTook    = gauge("cluster_schedule_duration_seconds", "How long the last run took, if any.", "schedule")
	scheduleFailing = gauge("cluster_schedule_failing_since_timestamp_seconds",
		"When the first run failed after the last successful one; absent if none has.", "schedule")
	schedulesUncomputable = gauge("schedules_uncomputable",
		"Schedules whose slots this node cannot compute. They do not fire while it leads.")

	workerProcesses = gauge("worker_processes", "Processes of the worker on this node, by state.",
		"worker", "state")
	workerRestarts = counter("worker_script_restarts",
		"Times that the worker's script has exited on this node.", "worker")
	workerReloads = counter("worker_script_reload_restarts",
		"Those restarts of the worker's script that a reload has caused.", "worker")
	jobWait = histogram("job_wait_seconds",
		"Time from the push of a job to its first attempt on this node, including its delay.", "worker")
	jobRun        = histogram("job_run_seconds", "How long attempts ran on this node.", "worker")
	workerStalled = gauge("worker_stalled",
		"1 while the worker's script on this node has not asked for a job for 10 seconds or more.", "worker")

	poolProcesses = gauge("pool_processes", "Processes of the dispatch pool on this node, by state.",
		"pool", "state")
	poolQueued   = gauge("pool_queued_tasks", "Tasks that wait for a process of the pool.", "pool")
	poolTasks    = counter("pool_tasks", "Tasks that ended, by outcome.", "pool", "outcome")
	poolWait     = gauge("pool_mean_wait_seconds", "Mean time that tasks waited for a process of the pool.", "pool")
	poolRun      = gauge("pool_mean_run_seconds", "Mean time that tasks ran in a process of the pool.", "pool")
	poolRestarts = counter("pool_script_restarts", "Times that the pool's script has exited on this node.", "pool")
	poolReloads  = counter("pool_script_reload_restarts",
		"Those restarts of the pool's script that a reload has caused.", "pool")

	hubConnections  = gauge("websocket_connections", "Sockets that are connected to this node.")
	hubChannels     = gauge("websocket_channels", "Channels with a subscriber on this node.")
	hubMessages     = counter("websocket_messages", "Events published on this node, one for each channel.")
	hubSlow         = counter("websocket_slow_closed", "Sockets closed because their client did not read.")
	hubPending      = gauge("websocket_pending_bytes", "Bytes that wait to be written to sockets of this node.")
	hubPeers        = gauge("websocket_peers", "Hubs of other nodes that this node is connected to.")
	hubHistory      = gauge("websocket_history_bytes", "Bytes of events kept for clients that were away.")
	hubGaps         = counter("websocket_gaps", "Times that a channel on this node was sent pusher:missed.")
	hubDrops        = counter("websocket_drops", "Times that another node could not accept events at once.")
	hubWebhooksLost = counter("websocket_webhooks_lost", "Webhook events that the queue did not accept.")

	webProcesses = gauge("web_processes",
		"Processes for pages on this node that can answer requests (ready), or are answering one (busy).", "state")
	webWaiting  = gauge("web_waiting_requests", "Requests for pages that wait for a process.")
	webRequests = counter("web_requests", "Requests that PHP has answered or is answering, without static files.")
	webFailures = counter("web_failures", "Pages that got a 5xx, or that a crash or a fatal error cut off.")
	webRestarts = counter("web_worker_restarts", "Exits of the script that answers pages in worker mode, "+
		"on this node: normal, by a fatal error, or during its start.", "cause")
	hostReady = gauge("php_host_ready_processes", "PHP processes that are ready for work.", "host")
	hostMin   = gauge("php_host_min_processes", "The least PHP processes: the key processes.", "host")
	hostMax   = gauge("php_host_max_processes", "The most PHP processes: the key max_processes.", "host")
	hostHeld  = gauge("php_host_held", "1 while work waits, but no process is added because of memory, "+
		"processor, failures or budget; absent otherwise.", "host", "by")
	hostRestarts = counter("php_host_restarts", "Times that a PHP process has crashed, or did not start.", "host")

	dataBytes   = gauge("data_file_bytes", "Size of the data file.")
	dataFree    = gauge("data_file_free_bytes", "Size of the pages in the data file that are free for reuse.")
	logBytes    = gauge("log_bytes", "Size of the log's files.")
	streams     = counter("streams", "Data files sent or received completely, by direction.", "direction")
	streamBytes = gauge("stream_bytes", "Bytes transferred so far of a data file in transit.", "direction", "member")
	streamTotal = gauge("stream_total_bytes", "Size of a data file in transit.", "direction", "member")

	scrubRuns  = counter("scrub_runs", "Times that everything on the disk was read and found intact.")
	scrubBytes = counter("scrub_bytes", "Bytes that the scrubber has read.")
	scrubEnd   = gauge("scrub_last_end_timestamp_seconds", "When everything was last found intact; absent until then.")

	diskFree  = gauge("disk_free_bytes", "Free space on the file system of the data directory.")
	diskFloor = gauge("disk_min_free_bytes",
		"Below this much free space, the cluster refuses pushes while this node leads; 0: no minimum.")
	logSync    = histogram("log_sync_seconds", "How long the syncs of the log took.")
	diskSlow   = gauge("disk_slow", "1 while the median of the last syncs of the log is 100 ms or more.")
	diskFailed = gauge("disk_failed", "1 while the node accepts nothing because a disk write or sync failed.")
	diskLow    = gauge("disk_low_space", "1 from when free space is below the minimum until it is 25% above it.")
)
