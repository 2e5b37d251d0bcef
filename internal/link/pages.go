package link

// PageFigures holds the page statistics of one process, as JSON in a Pages frame. Counters cover
// that process only. The worker's counters are 0 in classic mode.
type PageFigures struct {
	Requests uint64 `json:"requests"`          // that PHP is answering or has answered
	Failures uint64 `json:"failures"`          // pages that got a 5xx, or were cut off
	Busy     int    `json:"busy"`              // processes that are answering a request
	Waiting  int    `json:"waiting"`           // requests that wait for a process
	Ready    int    `json:"ready"`             // processes that can answer one; a worker script must have asked for one
	Restarts uint64 `json:"restarts"`          // times that the worker script ended normally or by exit
	Crashes  uint64 `json:"crashes"`           // times that a fatal error or a non-zero exit ended it
	Failed   uint64 `json:"failed"`            // times that it ended before it asked for a request
	Error    string `json:"error,omitempty"`   // why it failed last, one line
	ErrorAt  int64  `json:"errorAt,omitempty"` // when, in milliseconds of Unix time
}
