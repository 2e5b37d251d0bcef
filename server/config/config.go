package config

import (
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"pogod/internal/deployment"
	"pogod/server/web/rules"
)

// DefaultFile is the configuration file that the server uses when none is named
// and the working directory has one.
const DefaultFile = "pogod.toml"

// Values of Node.Mode.
const (
	ModeDevelopment = "development"
	ModeProduction  = "production"
)

// Values of Web.AccessLog that are not paths.
const (
	AccessOff = "off"
	AccessLog = "log"
)

// Bounds of values.
const (
	// MaxPayloadBytes is the largest [queue] max_payload_bytes, in bytes: a
	// payload and its options fit into one command of the log, 16 MiB.
	MaxPayloadBytes = 15 << 20
	// MaxSocketPath is the longest path of a unix socket on Linux, in bytes.
	MaxSocketPath = 107
	// MaxProcesses is the largest number of processes for pages, or for one worker.
	MaxProcesses = 1024
)

// Config is a checked configuration. All paths in it are absolute. The meaning, the default and the bounds of each
// value are in its row in keys.go.
type Config struct {
	// File is the path of the file that was read; "" means none was.
	File string
	// Files identifies the content of each file that was read, File first.
	Files []FileDigest
	// WorkDir is the working directory of the start. In a release, it leads through the link.
	WorkDir string

	Node      Node
	PHP       PHP
	Web       Web
	Queue     Queues
	Workers   []Worker   // [[worker]], in the order of the file; empty: no worker runs
	Budgets   Budgets    // [budget.NAME]
	Pools     []Pool     // [[pool]], in the order of the file; empty: nothing can be dispatched
	Schedules []Schedule // [[schedule]], in the order of the file
	Daemons   []Daemon   // [[daemon]], in the order of the file
	Websocket Websocket
	Notices   Notices
	Admin     Admin
	Cluster   Cluster

	// Inert lists the keys and variables that have no effect, and leave the node no less safe than they ask for.
	// The others are refused.
	Inert []string

	dataChosen bool   // data_dir is set
	project    string // the directory, without links, that the data directory follows from; "": a flag or a variable names it
}

// FileDigest identifies what a file held when it was read.
type FileDigest struct {
	Path   string
	SHA256 string // of its bytes as they were saved, in hexadecimal
}

func digest(path string, data []byte) FileDigest {
	return FileDigest{path, fmt.Sprintf("%x", sha256.Sum256(data))}
}

// Node is the section [node].
type Node struct {
	Name            string // "": the host name
	Include         string // the application's file; "": none
	DataDir         string
	Socket          string
	Group           string // whose members may use Socket; "": none
	Mode            string
	LogLevel        string
	LogFormat       string
	ShutdownTimeout time.Duration
	PushTimeout     time.Duration
	MinFreeBytes    int64
	MemoryBytes     int64 // 0: not set; see MemoryLimit
	FeatureLevel    int   // 0: no limit
}

// PHP is the section [php].
type PHP struct {
	App          string
	Ini          map[string]string // booleans are "1" and "0"
	MemoryLimit  string            // "": as in php.ini
	ExtensionDir string            // "": PHP's own
	KillGrace    time.Duration
	IdleTimeout  time.Duration
	HangTimeout  time.Duration // 0: never
	SlowPage     time.Duration // 0: off
	SlowJob      time.Duration // likewise
	Fork         bool
	Watch        bool
}

// Web is the section [web].
type Web struct {
	Enabled        bool // false: the node serves no pages, and the other fields have no effect
	Listen         string
	Root           string
	Index          string   // relative to Root
	Scripts        []string // patterns, relative to Root
	ScriptsChosen  bool     // scripts is set
	Worker         string   // "": classic mode, which runs Index for each request
	Processes      int
	MaxProcesses   int    // 0: not set; see Most
	AccessLog      string // AccessOff, AccessLog or a path
	TrustedProxies []string
	Timeout        time.Duration // of a page, in real time; 0: none
	TimeoutChosen  bool          // timeout is set, to any value
	FinishTimeout  time.Duration
	FinishChosen   bool // finish_timeout is set, to any value
	Env            map[string]string
	TLS            TLS
	HTTPS          HTTPS

	Compress        bool
	IndexHTML       bool
	AccelRedirect   map[string]string // directories, by prefixes that begin and end with a slash
	MaxVisitorBytes int64
	ForwardedHost   bool
	HostChosen      bool // forwarded_host is set, to either value
	ForwardedPrefix bool
	PrefixChosen    bool // forwarded_prefix is set, to either value

	// OwnFiles are the files that the configuration names, and the data directory. None is sent to a visitor.
	OwnFiles []string

	Rules []rules.Rule // [[web.rule]], in the order of the file
	// RulesUnknown is set if Rules lacks a rule, because it has a variable that Options.Unset has let pass.
	RulesUnknown error
	// Mistakes are the values of Rules that are surely misspelt. Check refuses them, and Load does not,
	// so that commands still find the node.
	Mistakes []Mistake
}

// TLS names a certificate: both files, or none.
type TLS struct {
	// Cert is a PEM file with the certificate and its intermediate certificates.
	Cert string
	// Key is a PEM file with the certificate's private key.
	Key string
}

// Queues is the section [queue].
type Queues struct {
	AutoCreate bool
	// Defaults are the settings that a queue has unless it overrides them. Its Name is "".
	Defaults Queue
	// Declared are all queues, sorted by name: those with a table of their own,
	// those that a worker or a schedule names, and "default".
	Declared []Queue
	// Order names the queues that have a table of their own, in the order of the file.
	Order []string
	// FailedTo names the queues that get dead letters, sorted.
	FailedTo []string
}

// Lookup returns the declared queue of this name.
func (q *Queues) Lookup(name string) (Queue, bool) {
	for _, d := range q.Declared {
		if d.Name == name {
			return d, true
		}
	}
	return Queue{}, false
}

// IsParked reports whether the jobs of a queue, declared or not, are meant to wait.
func (q *Queues) IsParked(name string) bool { return q.Of(name).Parked }

// IsSetAside reports whether the patterns of workers skip a queue: it is parked, gets dead letters, or is the node's.
func (q *Queues) IsSetAside(name string) bool {
	_, getsDeadLetters := slices.BinarySearch(q.FailedTo, name)
	return getsDeadLetters || q.IsParked(name) || name == WebhookQueue || name == NoticeQueue
}

// Of returns the settings of a queue, which need not be declared.
func (q *Queues) Of(name string) *Queue {
	byName := func(d Queue, name string) int { return strings.Compare(d.Name, name) }
	if i, declared := slices.BinarySearchFunc(q.Declared, name, byName); declared {
		return &q.Declared[i]
	}
	return &q.Defaults
}

// Queue is the settings of one queue: a table [queue.NAME].
type Queue struct {
	Name               string
	MaxPayloadBytes    int
	VisibilityTimeout  time.Duration
	TimeoutChosen      bool // VisibilityTimeout is set, for this queue or for all
	MaxAttempts        int
	MaxCrashes         int
	Backoff            []time.Duration
	MaxFailed          int64
	RetainFailed       time.Duration
	FailedTo           string
	MaxCompleted       int64
	MaxCompletedBytes  int64
	RetainCompleted    time.Duration
	MaxIdempotencyKeys int64
	MaxMessages        int64
	MaxBytes           int64
	Parked             bool

	Concurrency, GroupConcurrency int
	Rate, GroupRate               string // as queue.Rate writes them

	MaxCompletedChosen, MaxCompletedBytesChosen bool // otherwise the key has its default
}

// Host is what a Worker and a Pool share: a script, and the PHP processes that run it.
type Host struct {
	Name         string
	Script       string // need not exist yet
	Processes    int
	MaxProcesses int // 0: not set; see Most
	Env          map[string]string
	MemoryLimit  string // "": as in [php]
	Ini          map[string]string
}

// Worker is one [[worker]]: a PHP script that handles jobs.
type Worker struct {
	Host
	Queues    []string
	MaxJobs   int
	WorkAhead Switch
	Budget    string // "": none
}

// Pool is one [[pool]]: a PHP script that serves pogo_dispatch.
type Pool struct {
	Host
	MaxWait     time.Duration
	Timeout     time.Duration // 0: none
	FinishTasks bool
}

// Admin is the section [admin].
type Admin struct {
	Listen   string
	Socket   string
	Group    string
	TLS      TLS
	Tokens   []AdminToken
	Insecure bool // Options.Insecure; it has no key

	IdleTimeout   time.Duration
	MetricsByName bool
}

// AdminToken describes a token of the admin endpoint. The token itself is not stored.
type AdminToken struct {
	// Name identifies the token in the log. It is unique, and passes parse.CheckName.
	Name string
	// Role is "app", "read", "operate" or "admin".
	Role string
	// Hash is "sha256:" and the 64 hexadecimal digits of the token's hash.
	Hash string
}

// Options says what Load reads.
type Options struct {
	// File is the configuration file; "" means none.
	File string
	// Data overrides [node] data_dir; "" does not.
	Data string
	// App overrides [php] app; "" does not.
	App string
	// Advertise overrides [cluster] advertise; "" does not.
	Advertise string
	// Env looks up an environment variable; nil means os.LookupEnv. An empty POGOD_ variable counts
	// as absent.
	Env func(name string) (value string, ok bool)
	// Names lists the environment variables to check for misspellings. nil means those of
	// os.Environ, or none if Env is set.
	Names []string
	// Unset leaves ${NAME} as it is if the variable is not set. It is for commands that need only
	// an address or a directory, and lack the secrets in the node's environment. Secret files and
	// [node] include are not read, and variables are not checked for misspellings.
	Unset bool
	// SecretElsewhere says that the secret or credential of [cluster] may be only in the running node's environment.
	SecretElsewhere bool
	// Secrets leaves the secrets of apps out of Unset, for a command that signs with them.
	Secrets bool
	// ClusterSecret does the same for that of [cluster].
	ClusterSecret bool
	// Included does the same for the file of [node] include.
	Included bool
	// NoPHP says that the node runs no PHP, so that Check needs no application.
	NoPHP bool
	// Insecure lets [admin] listen be any address without TLS and a token.
	Insecure bool
	// Dir is the base of relative paths in the options and the environment. "" means the working
	// directory.
	Dir string

	draft   bool               // see ExplainDraft
	release deployment.Release // that Dir was in before Anchored; zero: none
}

// Load reads the configuration, applies the environment and the flags, and checks the result. A bad
// value gives an *Error, which matches ErrInvalid. A file that cannot be read gives another error,
// which matches fs.ErrNotExist if the file is missing.
func Load(o Options) (*Config, error) {
	d, err := load(o)
	if err != nil {
		return nil, err
	}
	return d.cfg, nil
}

func load(o Options) (*decoder, error) {
	if o.Env == nil {
		o.Env = os.LookupEnv
		if o.Names == nil {
			for _, kv := range os.Environ() {
				name, _, _ := strings.Cut(kv, "=")
				o.Names = append(o.Names, name)
			}
		}
	}

	o, err := o.Anchored()
	if err != nil {
		return nil, err
	}

	if o.File == "" {
		return decode(o, nil)
	}
	data, err := read(o.resolve(o.Dir, o.File))
	if err != nil {
		return nil, fmt.Errorf("the configuration cannot be read: %w", err)
	}
	return decode(o, &document{name: o.File, data: data})
}

// maxFile is the largest file that is read, in bytes.
const maxFile = 1 << 20

func read(path string) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // it was only read
	data, err := io.ReadAll(io.LimitReader(f, maxFile+1))
	if err == nil && len(data) > maxFile {
		err = fmt.Errorf("%s is larger than 1 MiB: it is not a configuration file", path)
	}
	return data, err
}

// decodeFiles makes a Config of a file's bytes, or of no file, and remembers where each value came from. included
// may be nil.
func decodeFiles(o Options, doc, included *document) (*decoder, error) {
	c := &Config{WorkDir: o.Dir}
	c.setDefaults()
	d := &decoder{
		options: o, doc: doc, base: o.Dir, cfg: c,
		fixed: byTitle(c.tables()), sources: map[place]source{}, names: map[[2]string]bool{}, expanded: map[string]bool{},
	}

	if doc == nil {
		c.Queue.AutoCreate = true
	} else {
		c.File = o.resolve(o.Dir, o.File)
		c.Files = []FileDigest{digest(c.File, doc.data)}
		d.base = filepath.Dir(c.File)
		doc.dir = d.base
		if err := d.document(included); err != nil {
			return nil, err
		}
	}

	if err := d.override(); err != nil {
		return nil, err
	}
	if err := d.complete(); err != nil {
		return nil, unfit{err, c}
	}
	if err := d.misspelt(); err != nil {
		return nil, err
	}
	return d, nil
}
