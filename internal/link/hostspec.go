package link

import "time"

// HostSpec is the configuration of a PHP host. The process runs pages, or one script for the jobs of a worker or the
// tasks of a pool. The node passes it as JSON, to a parent or in the environment variable HostSpecEnv.
type HostSpec struct {
	Name   string      `json:"name"`            // "worker/" or "pool/" and its name, "pages", or "web"
	Socket string      `json:"socket"`          // path of the node's socket
	Node   string      `json:"node,omitempty"`  // for NodeEnv
	App    string      `json:"app"`             // absolute path, the working directory of PHP
	Job    *WorkerSpec `json:"job,omitempty"`   // nil: it runs no script by itself
	Pages  *PagesSpec  `json:"pages,omitempty"` // nil: it runs no pages
	Web    *WebSpec    `json:"web,omitempty"`   // nil: it is not the HTTP process, which runs no PHP

	Slow time.Duration `json:"slow,omitempty"` // a page or a task that takes longer logs its stack; 0: none does

	PageTime PageTime `json:"page_time,omitzero"` // only with Pages
}

// PageTime limits a page in real time. A page that calls set_time_limit gets at least the time that it asks for.
type PageTime struct {
	Timeout time.Duration `json:"timeout,omitempty"` // 0: none
	// Yields says that a longer max_execution_time wins over Timeout. Its 0 is the longest.
	Yields bool `json:"yields,omitempty"`
	// CoversFinish says that only Timeout limits a script after fastcgi_finish_request, and FinishSeconds does not.
	CoversFinish bool `json:"covers_finish,omitempty"`
}

// WorkerSpec is the script of a worker or a pool.
type WorkerSpec struct {
	Name     string            `json:"name"`
	Script   string            `json:"script"`             // absolute path
	Env      map[string]string `json:"env,omitempty"`      // added to $_SERVER and getenv()
	Dispatch bool              `json:"dispatch,omitempty"` // it serves the pool of that name: NextTask in place of Next
	Ini      map[string]string `json:"ini,omitempty"`      // for its script; only what can change while PHP runs
}

// ReadyWithin is how long the script of a host may take to start.
const ReadyWithin = time.Minute

// NodeEnv has the node's id in all that a node runs. By it, the PHP packages keep to that node.
const NodeEnv = "POGO_NODE"

// HostSpecEnv names the environment variable that holds a HostSpec.
const HostSpecEnv = "POGOD_HOST_SPEC"
