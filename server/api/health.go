package api

// The operations that say how a node is. They work before it serves.
var (
	Health = get[Text]("/healthz", Everybody, Route{
		ID: "health", Tag: "node", Summary: "Check that the process lives",
		Anonymous: true, Never: []int{401, 403, 503},
	})
	Readiness = get[Ready]("/readyz", Everybody, Route{
		ID: "readiness", Tag: "node", Summary: "Check that the node serves",
		Description: "It answers 503 while the node shuts down, knows no leader, lags behind it, has a failed disk, " +
			"or its PHP is not up. Only a client with a role sees what PHP has printed.",
		Anonymous: true, Never: []int{401, 403},
	})
	GetStatus = get[Status]("/status", Readers|Guests, Route{
		ID: "getStatus", Tag: "node", Summary: "Get the whole status",
		Description: "Without a role, last_error and reload_error only say that there is an error.",
		Query: []Parameter{
			flag("consistent", "Include every change that any node has confirmed.").orElse(false),
			flag("hash", "Add the hash of the replicated state. It needs the role read.").
				orElse(false).onlyFor(Readers),
		},
		Problems: []int{400},
	})
	GetMetrics = get[Text]("/metrics", Readers|Guests, Route{
		ID: "getMetrics", Tag: "node", Summary: "Get the metrics for Prometheus",
	})
)

// Ready says that the node serves.
type Ready struct {
	Notes []string `json:"notes,omitempty"` // what is wrong although the node serves
	Ready bool     `json:"ready" schema:"const: true"`
}

// StatusOptions says what a Status must include.
type StatusOptions struct {
	// Consistent asks for a state with every change that any node confirmed before the call.
	// Otherwise the state is the node's own, which may be old.
	Consistent bool
	// Hash asks for the hash of the replicated state. Computing it reads the whole state.
	Hash bool
	// IsPublic asks for the problems as everybody may see them.
	IsPublic bool
}
