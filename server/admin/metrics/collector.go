package metrics

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"pogod/server/api"
	"pogod/server/watch/history"
	"pogod/server/watch/outboxes"
	"pogod/server/web/traffic"
)

// maxQueueSeries is how many queues have their own series, the first by name. Pushes can create any
// number of queues.
const maxQueueSeries = 1000

// Node is what one scrape shows of a node.
type Node struct {
	Status   *api.Status
	Ready    bool
	Pages    traffic.Totals
	Names    []history.NameTotal
	Outboxes outboxes.List
}

// Describe implements prometheus.Collector. It describes nothing, because the metrics depend on the status.
func (n *Node) Describe(chan<- *prometheus.Desc) {}

// Collect implements prometheus.Collector.
func (n *Node) Collect(to chan<- prometheus.Metric) {
	out, st := sink(to), n.Status
	out.put(ready, flag(n.Ready))
	out.node(st)
	out.cluster(st)
	out.comparison(st.Comparison)
	out.queues(st.Queues)
	for _, name := range st.Unserved[:min(len(st.Unserved), maxQueueSeries)] {
		out.put(queueUnserved, 1, name)
	}
	out.names(n.Names)
	out.remoteWorkers(st.RemoteWorkers.RemoteCounts)
	out.schedules(st.Schedules)
	out.store(st.KV)
	out.outboxes(n.Outboxes)
	out.php(st)
	out.daemons(st.Daemons)
	out.pages(n.Pages)
	out.storage(&st.Storage)
	out.backup(st.Backup)
	out.memory(st.Node.Memory)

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

func (s sink) node(st *api.Status) {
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

func (s sink) cluster(st *api.Status) {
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

func (s sink) php(st *api.Status) {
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

func (s sink) storage(st *api.Storage) {
	s.put(dataBytes, float64(st.FileBytes))
	s.put(dataFree, float64(st.FreeBytesInFile))
	s.put(logBytes, float64(st.LogBytes))
	s.put(keptFiles, float64(len(st.Kept)))
	s.streams(st)

	s.put(diskFree, float64(st.DiskFreeBytes))
	s.put(diskFloor, float64(st.MinFreeBytes))
	s.times(logSync, &api.Times{Count: st.Syncs.Count, TotalSeconds: st.Syncs.TotalSeconds, Buckets: st.Syncs.Buckets})
	s.put(diskSlow, flag(st.Syncs.Slow))
	s.put(diskFailed, flag(st.Failure != ""))
	s.put(diskLow, flag(st.LowSpace))

	s.put(scrubRuns, float64(st.Scrub.Runs))
	s.put(scrubBytes, float64(st.Scrub.Bytes))
	s.moment(scrubEnd, st.Scrub.LastEndAt, time.Millisecond)
}

func (s sink) queues(all []api.Queue) {
	kept := all[:min(len(all), maxQueueSeries)]
	s.put(queuesOmitted, float64(len(all)-len(kept)))
	for _, q := range kept {
		s.put(queueJobs, float64(q.Pending), q.Queue, "ready")
		s.put(queueJobs, float64(q.Delayed), q.Queue, "delayed")
		s.put(queueJobs, float64(q.Reserved), q.Queue, "reserved")
		s.put(queueJobs, float64(q.Failed), q.Queue, "failed")
		s.put(queueBacklog, float64(q.Backlog), q.Queue)
		s.moment(queueOldest, q.OldestPendingAt, time.Millisecond, q.Queue)
		s.moment(queueWaiting, q.WaitingSince, time.Millisecond, q.Queue)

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

func (s sink) schedules(all []api.Schedule) {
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
		s.put(scheduleTroubled, float64(x.TroubledTasks), x.Name)
		if x.LastRun != nil {
			s.put(scheduleTook, float64(x.LastRun.DurationMS)/1000, x.Name)
		}
		s.moment(scheduleFailing, x.FailingSince, time.Second, x.Name)
		uncomputable += flag(x.Uncomputable != "")
	}
	s.put(schedulesUncomputable, uncomputable)
}

func (s sink) pool(p api.Pool) {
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

func (s sink) times(m metric, t *api.Times, labels ...string) {
	buckets := make(map[float64]uint64, len(t.Buckets))
	for _, b := range t.Buckets {
		buckets[b.Seconds] = b.Count
	}
	s <- prometheus.MustNewConstHistogram(m.desc, t.Count, t.TotalSeconds, buckets, labels...)
}

func (s sink) streams(st *api.Storage) {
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

func (s sink) web(w api.Web) {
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
