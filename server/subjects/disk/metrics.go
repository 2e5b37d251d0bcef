package disk

import (
	"time"

	"pogod/server/api"
	"pogod/server/metrics"
)

var (
	dataBytes   = metrics.Gauge("data_file_bytes", "Size of the data file.")
	dataFree    = metrics.Gauge("data_file_free_bytes", "Size of the pages in the data file that are free for reuse.")
	logBytes    = metrics.Gauge("log_bytes", "Size of the log's files.")
	streams     = metrics.Counter("streams", "Data files sent or received completely, by direction.", "direction")
	streamBytes = metrics.Gauge("stream_bytes", "Bytes transferred so far of a data file in transit.", "direction",
		"member")
	streamTotal = metrics.Gauge("stream_total_bytes", "Size of a data file in transit.", "direction", "member")
	scrubRuns   = metrics.Counter("scrub_runs", "Times that everything on the disk was read and found intact.")
	scrubBytes  = metrics.Counter("scrub_bytes", "Bytes that the scrubber has read.")
	scrubEnd    = metrics.Gauge("scrub_last_end_timestamp_seconds",
		"When everything was last found intact; absent until then.")
	diskFree  = metrics.Gauge("disk_free_bytes", "Free space on the file system of the data directory.")
	diskFloor = metrics.Gauge("disk_min_free_bytes",
		"Below this much free space, the cluster refuses pushes while this node leads; 0: no minimum.")
	logSync    = metrics.Histogram("log_sync_seconds", "How long the syncs of the log took.")
	diskSlow   = metrics.Gauge("disk_slow", "1 while the median of the last syncs of the log is 100 ms or more.")
	diskFailed = metrics.Gauge("disk_failed", "1 while the node accepts nothing because a disk write or sync failed.")
	diskLow    = metrics.Gauge("disk_low_space",
		"1 from when free space is below the minimum until it is 25% above it.")
	keptFiles = metrics.Gauge("data_files_kept",
		"Data files that this node has replaced because they differed, and keeps.")
)

// Metrics needs only a status, so a node that does not serve has them too.
func Metrics(s metrics.Sink, status *api.Status) {
	st := &status.Storage
	s.Put(dataBytes, float64(st.FileBytes))
	s.Put(dataFree, float64(st.FreeBytesInFile))
	s.Put(logBytes, float64(st.LogBytes))
	s.Put(keptFiles, float64(len(st.Kept)))
	putStreams(s, st)

	s.Put(diskFree, float64(st.DiskFreeBytes))
	s.Put(diskFloor, float64(st.MinFreeBytes))
	s.Times(logSync, &api.Times{Count: st.Syncs.Count, TotalSeconds: st.Syncs.TotalSeconds, Buckets: st.Syncs.Buckets})
	s.Put(diskSlow, metrics.Flag(st.Syncs.Slow))
	s.Put(diskFailed, metrics.Flag(st.Failure != ""))
	s.Put(diskLow, metrics.Flag(st.LowSpace))

	s.Put(scrubRuns, float64(st.Scrub.Runs))
	s.Put(scrubBytes, float64(st.Scrub.Bytes))
	s.Moment(scrubEnd, st.Scrub.LastEndAt, time.Millisecond)
}

func putStreams(s metrics.Sink, st *api.Storage) {
	s.Put(streams, float64(st.StreamsSent), "sent")
	s.Put(streams, float64(st.StreamsReceived), "received")
	put := map[[2]string]bool{} // a new stream to a member may overlap one that is being abandoned
	for _, r := range st.Streams {
		direction := "received"
		if r.Sending {
			direction = "sent"
		}
		if k := [2]string{direction, r.Node}; !put[k] {
			put[k] = true
			s.Put(streamBytes, float64(r.Bytes), direction, r.Node)
			s.Put(streamTotal, float64(r.Total), direction, r.Node)
		}
	}
}
