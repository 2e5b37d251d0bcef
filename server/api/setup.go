package api

// GetSetup lets an application check that its node is set up for it.
var GetSetup = get[Setup](v1+"/setup", Readers|App, Route{
	ID: "getSetup", Tag: "node", Summary: "Get what the command pogod:check compares with an application",
	Query:    []Parameter{text("queues", "The queues to ask about, with spaces between them. They need not exist.")},
	AppQuery: []string{"queues"},
	Timeout:  ChangeTimeout, // it asks the other members, and one may hang
	Problems: []int{400},
})

// GetMembership lets PHP that a node runs check that its POGOD_URL names the same cluster.
var GetMembership = get[Membership](v1+"/membership", Readers|App, Route{
	ID: "getMembership", Tag: "node", Summary: "Say whether a node belongs to this cluster",
	Query: []Parameter{text("node", "The id of that node.")}, AppQuery: []string{"node"}, Problems: []int{400},
})

// Membership is the answer of GetMembership.
type Membership struct {
	IsMember bool `json:"member"` // it is the node that answers, or another member of its cluster
}

// Setup is the answer of GetSetup. It has no value of the configuration, because an application may read it.
type Setup struct {
	Files      []SetupFile `json:"files"`       // of this node's configuration, its own first
	RestartFor []string    `json:"restart_for"` // changed keys that take effect at the node's next start
	Ignored    []string    `json:"ignored"`     // for people: the lines of these files that have no effect
	Schedulers []Scheduler `json:"schedulers"`  // of Laravel and Symfony, sorted by name

	// Those of the queues, and of their failed_to, that no worker of the cluster takes. A worker outside pogod counts
	// for two minutes after its last call.
	Unserved []string `json:"unserved"`
	Parked   []string `json:"parked"`  // those of unserved whose jobs are meant to wait
	Certain  bool     `json:"certain"` // false: a member has not said which queues it takes
}

// SetupFile is a file of the configuration, as the node has read it.
type SetupFile struct {
	Path   string `json:"path"`
	SHA256 string `json:"sha256"` // of its bytes, in hexadecimal
}

// Scheduler is a schedule that runs a framework's scheduler, or a scheduler elsewhere that reports its tasks.
type Scheduler struct {
	Name    string `json:"name"` // of the schedule, or remote/NAME
	Paused  bool   `json:"paused"`
	Overdue bool   `json:"overdue"` // one of its tasks is
}
