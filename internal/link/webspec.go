package link

import (
	"encoding/json"
	"net/netip"
)

// WebSpec is the configuration of the process that speaks HTTP.
type WebSpec struct {
	Root  string `json:"root"`  // absolute path of the document root
	Index string `json:"index"` // script for every path that is not a file
	// Worker is the absolute path of the script that is run once for many requests, instead of
	// Index; "": classic mode.
	Worker string `json:"worker,omitempty"`
	// Pages is the path of the unix socket at which the PHP processes of pages accept requests.
	Pages string `json:"pages,omitempty"`
	// Temp is the directory that buffers the request bodies and answers of slow clients. It should
	// not be in memory. "": TMPDIR, /var/tmp or /tmp.
	Temp string `json:"temp,omitempty"`
	// AccessLog is the absolute path of the access log, or AccessToNode, or "" for no log.
	AccessLog string `json:"access_log,omitempty"`
	// TrustedProxies are the proxies whose X-Forwarded-For and -Proto are used.
	TrustedProxies []netip.Prefix `json:"trusted_proxies,omitempty"`
	// ForwardedHost says that their X-Forwarded-Host and -Port are used too.
	ForwardedHost bool `json:"forwarded_host,omitempty"`
	// HostHint is like PrefixHint, for those two headers.
	HostHint bool `json:"host_hint,omitempty"`
	// ForwardedPrefix says that their X-Forwarded-Prefix is used too.
	ForwardedPrefix bool `json:"forwarded_prefix,omitempty"`
	// PrefixHint asks for a line in the log when a proxy sends that header, because nobody has chosen whether to use it.
	PrefixHint bool `json:"prefix_hint,omitempty"`
	// Cert and Key are absolute paths of PEM files; if both are "", pages are served without TLS.
	Cert string `json:"cert,omitempty"`
	Key  string `json:"key,omitempty"`
	// Domains are served over TLS in place of that, each with its file in DomainsDir.
	Domains    []string `json:"domains,omitempty"`
	DomainsDir string   `json:"domains_dir,omitempty"`
	// Compress says that answers are compressed for clients that accept it.
	Compress bool `json:"compress,omitempty"`
	// IndexHTML says that a directory without an index script is answered with its index.html.
	IndexHTML bool `json:"index_html,omitempty"`
	// Scripts are the patterns of the scripts that may run beside Index; nil: all, and empty: none.
	Scripts []string `json:"scripts"`
	// OwnFiles are the absolute paths of files and directories that are never sent.
	OwnFiles []string `json:"own_files,omitempty"`
	// Rules is the list of [[web.rule]], in the form of package server/web/rules.
	Rules json.RawMessage `json:"rules,omitempty"`
	// Development says that built files may change under the same name.
	Development bool `json:"development,omitempty"`
	// AccelRedirect has the absolute paths of the directories that X-Accel-Redirect may name, by prefixes that
	// begin and end with a slash. If it is empty, the header is passed on to a trusted proxy.
	AccelRedirect map[string]string `json:"accel_redirect,omitempty"`
	// MaxVisitorBytes is how much of Temp one address may take; 0: a quarter of what all may take.
	MaxVisitorBytes int64 `json:"max_visitor_bytes,omitempty"`
	// BufferBytes bounds the memory for slow clients, and again that for compression; 0: the front's own limits.
	BufferBytes int64 `json:"buffer_bytes,omitempty"`
	// FinishSeconds is how long a script is wanted after it has answered a HEAD request; 0: a minute.
	FinishSeconds float64 `json:"finish_seconds,omitempty"`
	// Tallies asks for Tally frames. A node that does not know them would close the connection.
	Tallies bool `json:"tallies,omitempty"`
	// Hub gets the sockets and the calls of its HTTP API; nil: the application gets everything.
	Hub *HubSpec `json:"hub,omitempty"`
}

// HubSpec is the node's WebSocket hub, for the process that speaks HTTP.
type HubSpec struct {
	Socket string   `json:"socket"` // path of the unix socket for handing connections over to the hub
	Apps   []string `json:"apps"`   // their ids
}

// AccessToNode sends the access log to the node's log.
const AccessToNode = "log"

// PagesSpec is the configuration of a PHP host for pages. It runs one script at a time, and finds the listener that it
// shares with the others at descriptor 3.
type PagesSpec struct {
	Root  string `json:"root"`  // absolute path of the scripts
	Index string `json:"index"` // script for every path that is not a file
	// Worker is the absolute path of the script that is run once for many requests, instead of
	// Index; "": classic mode.
	Worker string `json:"worker,omitempty"`
	// Generation is the number of the host's generation. Only the newest gets pages.
	Generation uint64 `json:"generation,omitempty"`
	// TellsPID asks the host to name its process id to fronts. Those of a released node would refuse that.
	TellsPID bool `json:"tells_pid,omitempty"`
	// FinishSeconds is how long a script may keep running after its answer.
	FinishSeconds float64           `json:"finish_seconds"`
	Env           map[string]string `json:"env,omitempty"` // added to $_SERVER and getenv()
}
