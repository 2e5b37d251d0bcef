package admin

import (
	"io"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	"github.com/prometheus/common/expfmt"
	"github.com/valyala/fasthttp"

	"pogod/server/traffic"
)

// maxQueueSeries is how many queues have their own series, the first by name. Pushes can create any
// number of queues.
const maxQueueSeries = 1000

// process has the metrics of Go's runtime and of the process. They cost nothing until they are
// requested.
var process = func() *prometheus.Registry {
	r := prometheus.NewRegistry()
	r.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	return r
}()

// metrics answers with the node's status in Prometheus's text format. Metrics that begin with
// pogod_cluster_ are the same on every node, so read them from one node or take the maximum. All
// others are the node's own, and can be summed over nodes.
func (s *Server) metrics(c *call) (any, error) {
	st, err := s.src.Status(c.ctx, StatusOptions{})
	if err != nil {
		return nil, err
	}

	node := &collector{status: st, ready: s.src.Ready() == nil}
	if s.service != nil {
		node.pages = s.service.JobHistory().Pages.Totals()
	}
	if err := encode(c.http, node); err != nil {
		return nil, fail(fasthttp.StatusInternalServerError, "the metrics cannot be encoded: %v", err)
	}

	c.http.SetContentType(string(expfmt.NewFormat(expfmt.TypeTextPlain)))
	return nil, nil
}

// encode writes the metrics of the process and of the node.
func encode(to io.Writer, node *collector) error {
	r := prometheus.NewRegistry()
	if err := r.Register(node); err != nil {
		return err
	}
	all, err := prometheus.Gatherers{process, r}.Gather()
	if err != nil {
		return err
	}

	for _, f := range append(all, underFormerNames(all)...) {
		if _, err := expfmt.MetricFamilyToText(to, f); err != nil {
			return err
		}
	}
	return nil
}

// collector turns one Status into metrics.
type collector struct {
	status *Status
	ready  bool
	pages  traffic.Totals
}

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
		"processor or failures; absent otherwise.", "host", "by")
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

// Describe implements prometheus.Collector. It describes nothing, because the metrics depend on the status.
func (c *collector) Describe(chan<- *prometheus.Desc) {}

// Collect implements prometheus.Collector.
func (c *collector) Collect(to chan<- prometheus.Metric) {
	out, st := sink(to), c.status
	out.put(ready, flag(c.ready))
	out.node(st)
	out.cluster(st)
	out.comparison(st.Comparison)
	out.queues(st.Queues)
	for _, name := range st.Unserved[:min(len(st.Unserved), maxQueueSeries)] {
		out.put(queueUnserved, 1, name)
	}
	out.schedules(st.Schedules)
	out.store(st.KV)
	out.php(st)
	out.pages(c.pages)
	out.storage(&st.Storage)
	out.former(st)

	if st.Hub != nil {
		out.put(hubConnections, float64(st.Hub.Connections))
		out.put(hubChannels, float64(st.Hub.Channels))
		out.put(hubMessages, float64(st.Hub.Messages))
		out.put(hubSlow, float64(st.Hub.SlowClosed))
		out.put(hubPending, float64(st.Hub.Pending))
		out.put(hubPeers, float64(st.Hub.Peers))
		out.put(hubHistory, float64(st.Hub.History))
		out.put(hubGaps, float64(st.Hub.Gaps))
		out.put(hubDrops, float64(st.Hub.Drops))
		out.put(hubWebhooksLost, float64(st.Hub.WebhooksLost))
	}
}

// sink receives metrics.
type sink chan<- prometheus.Metric

func (s sink) put(m metric, value float64, labels ...string) {
	s <- prometheus.MustNewConstMetric(m.desc, m.kind, value, labels...)
}

// moment puts a time, truncated to that precision. It skips a nil time.
func (s sink) moment(m metric, at *time.Time, precision time.Duration, labels ...string) {
	if at != nil {
		s.put(m, float64(at.Truncate(precision).UnixMilli())/1000, labels...)
	}
}

func (s sink) node(st *Status) {
	b := st.Build
	s.put(buildInfo, 1, b.Version, b.Go, yes(b.PHP), b.Revision)
	if st.Read.AgeMS != nil {
		s.put(readAge, float64(*st.Read.AgeMS)/1000)
	}
	s.put(definitionsDiffer, flag(st.Defined.Differ))

	s.moment(certificateExpires, st.Node.CertificateExpiresAt, time.Second)
	s.put(uncertified, float64(len(st.Node.Uncertified)))
	for _, c := range st.Node.Certificates {
		s.put(tlsExpires, float64(c.ExpiresAt.Unix()), c.Of)
		s.put(tlsLifetime, c.ExpiresAt.Sub(c.ValidFrom).Seconds(), c.Of)
	}
}

func (s sink) cluster(st *Status) {
	s.put(raftLeader, flag(st.Raft.Leader != "" && st.Raft.Leader == st.Node.ID))
	s.put(raftTerm, float64(st.Raft.Term))
	s.put(raftCommitted, float64(st.Raft.CommitIndex))
	s.put(raftApplied, float64(st.Raft.AppliedIndex))
	for _, m := range st.Raft.Members {
		s.put(memberUp, flag(m.Up), m.ID)
		s.put(memberLag, float64(m.Lag), m.ID)
	}

	for _, k := range st.Clock.Nodes {
		if k.OffsetMS != nil {
			s.put(clockOffset, *k.OffsetMS/1000, k.Node)
		}
	}
	s.put(clockAhead, float64(st.Clock.AheadMS)/1000)
}

func (s sink) php(st *Status) {
	for _, w := range st.Workers {
		s.put(workerProcesses, float64(w.Waiting), w.Name, "waiting")
		s.put(workerProcesses, float64(w.Running), w.Name, "running")
		s.put(workerRestarts, float64(w.Restarts), w.Name)
		s.put(workerReloads, float64(w.ReloadRestarts), w.Name)
		s.put(workerStalled, flag(w.Stalled), w.Name)
	}
	for _, t := range st.Times {
		s.times(jobWait, &t.Wait, t.Worker)
		s.times(jobRun, &t.Run, t.Worker)
	}

	for _, p := range st.Pools {
		s.pool(p)
	}
	if st.Web.Mode != "" {
		s.web(st.Web)
	}
	for _, h := range st.PHP.Hosts {
		s.put(hostReady, float64(h.Ready), h.Name)
		s.put(hostRestarts, float64(h.Restarts), h.Name)
		s.put(hostMin, float64(h.Processes), h.Name)
		s.put(hostMax, float64(max(h.MaxProcesses, h.Processes)), h.Name)
		if h.HeldBy != "" {
			s.put(hostHeld, 1, h.Name, h.HeldBy)
		}
	}
}

func (s sink) storage(st *Storage) {
	s.put(dataBytes, float64(st.FileBytes))
	s.put(dataFree, float64(st.FreeBytesInFile))
	s.put(logBytes, float64(st.LogBytes))
	s.put(keptFiles, float64(len(st.Kept)))
	s.streams(st)

	s.put(diskFree, float64(st.DiskFreeBytes))
	s.put(diskFloor, float64(st.MinFreeBytes))
	s.times(logSync, &Times{st.Syncs.Count, st.Syncs.TotalSeconds, st.Syncs.Buckets})
	s.put(diskSlow, flag(st.Syncs.Slow))
	s.put(diskFailed, flag(st.Failure != ""))
	s.put(diskLow, flag(st.LowSpace))

	s.put(scrubRuns, float64(st.Scrub.Runs))
	s.put(scrubBytes, float64(st.Scrub.Bytes))
	s.moment(scrubEnd, st.Scrub.LastEndAt, time.Millisecond)
}

func (s sink) queues(all []Queue) {
	kept := all[:min(len(all), maxQueueSeries)]
	s.put(queuesOmitted, float64(len(all)-len(kept)))
	for _, q := range kept {
		s.put(queueJobs, float64(q.Pending), q.Queue, "ready")
		s.put(queueJobs, float64(q.Delayed), q.Queue, "delayed")
		s.put(queueJobs, float64(q.Reserved), q.Queue, "reserved")
		s.put(queueJobs, float64(q.Failed), q.Queue, "failed")
		s.moment(queueOldest, q.OldestPendingAt, time.Millisecond, q.Queue)
		s.moment(queueWaiting, q.OldestWait(), time.Millisecond, q.Queue)

		s.put(queueEnqueued, float64(q.Enqueued), q.Queue)
		s.put(queueDelivered, float64(q.ReservedTotal), q.Queue)
		s.put(queueAcked, float64(q.Acked), q.Queue)
		s.put(queueReleased, float64(q.Released), q.Queue)
		s.put(queueFailed, float64(q.FailedTotal), q.Queue)
		s.put(queueDropped, float64(q.DroppedFull), q.Queue, "full")
		s.put(queueDropped, float64(q.DroppedPayloadTooLarge), q.Queue, "payload_too_large")
		s.put(queueDropped, float64(q.DroppedShutdown), q.Queue, "shutdown")

		s.put(queuePaused, flag(q.Paused), q.Queue)
		s.put(queueDeleted, float64(q.Deleted), q.Queue)
		s.put(queueExpired, float64(q.Expired), q.Queue)
		s.put(queueDuplicates, float64(q.Duplicates), q.Queue)
		s.put(queueKeys, float64(q.IdempotencyKeys), q.Queue)
		s.put(queueTrimmed, float64(q.Trimmed), q.Queue)
		s.put(queuePurged, float64(q.Purged), q.Queue)
		s.put(queueRetried, float64(q.Retried), q.Queue)
		s.put(queueErrors, float64(q.BackendErrors), q.Queue)

		s.put(queuePostponed, float64(q.Postponed), q.Queue)
		s.put(queueGroups, float64(q.Groups), q.Queue)
		if q.WaitsFor != "" {
			s.put(queueWaits, 1, q.Queue, string(q.WaitsFor))
		}
	}
}

func (s sink) schedules(all []Schedule) {
	uncomputable := 0.0
	for _, x := range all {
		s.put(scheduleFired, float64(x.Fired), x.Name)
		s.put(scheduleMissed, float64(x.Missed), x.Name)
		if x.LastSlot != nil {
			s.put(scheduleLate, float64(x.LateMS)/1000, x.Name)
		}
		s.moment(scheduleNext, x.NextAt, time.Second, x.Name)
		s.put(scheduleRefused, flag(x.Refused != ""), x.Name)

		s.put(scheduleSkipped, float64(x.Skipped), x.Name)
		s.put(scheduleFailed, float64(x.Failed), x.Name)
		if x.LastRun != nil {
			s.put(scheduleTook, float64(x.LastRun.DurationMS)/1000, x.Name)
		}
		s.moment(scheduleFailing, x.FailingSince, time.Second, x.Name)
		uncomputable += flag(x.Uncomputable != "")
	}
	s.put(schedulesUncomputable, uncomputable)
}

func (s sink) pool(p Pool) {
	s.put(poolProcesses, float64(p.Waiting), p.Name, "waiting")
	s.put(poolProcesses, float64(p.Running), p.Name, "running")
	s.put(poolQueued, float64(p.Queued), p.Name)
	s.put(poolTasks, float64(p.Done), p.Name, "done")
	s.put(poolTasks, float64(p.Failed), p.Name, "failed")
	s.put(poolTasks, float64(p.TimedOut), p.Name, "timed_out")
	s.put(poolTasks, float64(p.Cancelled), p.Name, "cancelled")
	s.put(poolWait, p.WaitMS/1000, p.Name)
	s.put(poolRun, p.RunMS/1000, p.Name)
	s.put(poolRestarts, float64(p.Restarts), p.Name)
	s.put(poolReloads, float64(p.ReloadRestarts), p.Name)
}

func (s sink) times(m metric, t *Times, labels ...string) {
	buckets := make(map[float64]uint64, len(t.Buckets))
	for _, b := range t.Buckets {
		buckets[b.Seconds] = b.Count
	}
	s <- prometheus.MustNewConstHistogram(m.desc, t.Count, t.TotalSeconds, buckets, labels...)
}

func (s sink) streams(st *Storage) {
	s.put(streams, float64(st.StreamsSent), "sent")
	s.put(streams, float64(st.StreamsReceived), "received")
	put := map[[2]string]bool{} // a new stream to a member may overlap one that is being abandoned
	for _, r := range st.Streams {
		direction := "received"
		if r.Sending {
			direction = "sent"
		}
		if k := [2]string{direction, r.Node}; !put[k] {
			put[k] = true
			s.put(streamBytes, float64(r.Bytes), direction, r.Node)
			s.put(streamTotal, float64(r.Total), direction, r.Node)
		}
	}
}

func (s sink) web(w Web) {
	s.put(webProcesses, float64(w.Ready), "ready")
	s.put(webProcesses, float64(w.Busy), "busy")
	s.put(webWaiting, float64(w.Waiting))
	s.put(webRequests, float64(w.Requests))
	if w.Failures != nil {
		s.put(webFailures, float64(*w.Failures))
	}
	if w.Script != "" {
		s.put(webRestarts, float64(w.Restarts), "itself")
		s.put(webRestarts, float64(w.Crashes), "crash")
		s.put(webRestarts, float64(w.FailedStarts), "failed_start")
	}
}

func flag(b bool) float64 {
	if b {
		return 1
	}
	return 0
}

func yes(b bool) string {
	if b {
		return "yes"
	}
	return "no"
}
