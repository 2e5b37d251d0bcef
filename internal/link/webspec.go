package link

import "net/netip"

// WebSpec is the configuration of the process that speaks HTTP.
type WebSpec struct {
	Root  string `json:"root"`  // absolute path of what the web may see
	Index string `json:"index"` // script for every path that is no file
	// Worker is the absolute path of the script that is run once for many requests, in the
	// place of Index; "": classic mode.
	Worker string `json:"worker,omitempty"`
	// Pages is the path of the unix socket at which the PHP processes of pages take requests.
	Pages string `json:"pages,omitempty"`
	// Temp is the directory for what slow clients send and have not taken; it should not be
	// in memory. "": TMPDIR or /var/tmp.
	Temp string `json:"temp,omitempty"`
	// AccessLog is the absolute path of the file that requests are noted in,
	// AccessToNode, or "": they are not.
	AccessLog string `json:"access_log,omitempty"`
	// TrustedProxies are those whose X-Forwarded-* headers count.
	TrustedProxies []netip.Prefix `json:"trusted_proxies,omitempty"`
	// Cert and Key are absolute paths of PEM files; "" both: pages are served without TLS.
	Cert string `json:"cert,omitempty"`
	Key  string `json:"key,omitempty"`
	// Hub gets the sockets and the calls of its HTTP API; nil: the application gets everything.
	Hub *HubSpec `json:"hub,omitempty"`
}

// HubSpec is the node's WebSocket hub, for the process that speaks HTTP.
type HubSpec struct {
	Socket string   `json:"socket"` // path of the unix socket at which it takes connections over
	Apps   []string `json:"apps"`   // their ids
}

// AccessToNode has the requests of pages noted in the node's log.
const AccessToNode = "log"

// PagesSpec is the configuration of a PHP host for pages. It runs one script at a time, and finds the listener that it
// shares with the others at descriptor 3.
type PagesSpec struct {
	Root  string `json:"root"`  // absolute path of the scripts
	Index string `json:"index"` // script for every path that is no file
	// Worker is the absolute path of the script that is run once for many requests, in the
	// place of Index; "": classic mode.
	Worker string `json:"worker,omitempty"`
	// Generation counts the generations of the node: pages go to the newest alone.
	Generation uint64 `json:"generation,omitempty"`
	// FinishSeconds is how long a script may go on after its answer.
	FinishSeconds float64           `json:"finish_seconds"`
	Env           map[string]string `json:"env,omitempty"` // added to $_SERVER and getenv()
}
