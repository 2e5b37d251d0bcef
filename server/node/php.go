package node

import (
	"cmp"
	"context"
	"log/slog"
	"os"
	"time"

	"pogod/internal/clock"
	"pogod/internal/link"
	"pogod/phpext/functions"
	"pogod/queue/outbox"
	"pogod/server/admin"
	"pogod/server/config"
	"pogod/server/config/definitions"
	"pogod/server/history"
	"pogod/server/node/processes"
	"pogod/server/node/programs"
	"pogod/server/node/reload"
	"pogod/server/notices"
	"pogod/workers"
	"pogod/workers/hosts"
	"pogod/workers/scaling"
	"pogod/workers/tasks"
)

// startPHP starts the link, the pools, and the PHP hosts if this node runs PHP.
func (n *node) startPHP() (err error) {
	php := prepareCommandLine(&n.build.Programs, n.cfg, n.dir.Path, n.log)
	if n.build.hasPHP() {
		if err := n.openWeb(); err != nil {
			return err
		}
		for _, err := range []error{n.cfg.MissingPages(), n.cfg.IdleScript()} {
			if err != nil {
				n.log.Warn(err.Error())
			}
		}
	}

	plan := n.plan(php)
	if err := n.makeDaemons(plan); err != nil {
		return err
	}
	times := newJobTimes(n.queue)
	n.queue.Remote.OnSettled = times.AddRemote
	n.makeWorkers(plan, times)
	n.queue.Recall = n.runners.ReturnAhead
	n.supervisors = n.newSupervisors()
	n.queue.Remote.OnCall = n.supervisors.Heard
	n.remote = workers.NewRemote(n.runners, workers.RemoteConfig{
		InTouch: n.inTouch, Held: n.group.FSM.Remote, Leading: n.leader.Leading, AwaitOwnWrites: n.queue.AwaitOwnWrites,
		OnPoll: n.supervisors.Heard, CheckPoll: n.supervisors.CheckPoll, IsStopping: n.supervisors.IsStopping,
	})
	demand := workers.NewDemand(n.runners)
	demand.Remote = func() []string { return append(n.remote.Refresh(), n.supervisors.QueuesOnDemand()...) }
	n.connect(plan, times, demand)

	handler := functions.New(n.life, n.queue, demand, n.tasks, n.hosts, func() bool { return n.status.Ready() == nil })
	handler.QueueOrder = func() []string { return n.current.Config().Queue.Order }
	handler.Budget = n.budget
	handler.KV = n.kv
	handler.Steps = n.queue
	handler.Parents = n.queue.Parents
	handler.Reports = n.queue
	handler.Outbox = outbox.New(n.queue)
	handler.Taker = n.takers().Describe
	n.queue.OnFail, n.queue.OnUnknown = n.runners.LogFailure, n.runners.CatchUpWith
	if n.progress != nil {
		n.queue.OnAck = n.progress.Done
	}
	if n.sockets.hub != nil {
		handler.ServeHub(n.sockets.hub)
	}

	overHTTP := admin.NewAppSocket(n.life, n.routes.Handlers(), n.budget, n.log)
	socket := link.Config{Path: n.cfg.Node.Socket, Group: n.appGroup, HTTP: overHTTP, Budget: n.budget}
	if n.link, err = socket.Listen(earlyCalls{handler, n.proposals}, n.log); err != nil {
		return err
	}

	n.history.History.Mark(history.Start) // before PHP runs a job, and before anything can reload
	n.hosts.Start()
	n.forPeers.services.Store(&n.services)
	return nil
}

// plan returns what turns a configuration into this node's processes. php runs "pogod php".
func (n *node) plan(php [2]string) *processes.Plan {
	plan := &processes.Plan{
		NodeID: n.dir.NodeID(), Alone: n.cluster == nil, IsWorker: n.isWorker,
		HasPHP: n.build.hasPHP(), PHP: php, Launcher: n.build.Programs.Launcher,
		PogodFunction: n.build.Programs.PogodFunction(), BufferBytes: n.shares().Buffers,

		Web: n.web.files[0], Pages: n.web.files[1], Hub: hubOnWeb(n.cfg, &n.build),
		Reloads: n.current.Reloads, Schedule: n.cron.ByID, Paused: n.group.FSM.Paused, Touch: n.queue.Touch,
		PostNotice: func(ctx context.Context, payload []byte) error {
			return notices.Post(ctx, n.queue, n.posted, &n.current.Config().Notices, payload)
		},
	}
	if n.sockets.hub != nil && n.cfg.Websocket.HasWebhooks() {
		plan.PostWebhook = n.sockets.hub.PostWebhook
	}
	return plan
}

// makeWorkers makes the hosts, the runners and the pools, which know each other. It starts no host.
func (n *node) makeWorkers(plan *processes.Plan, attempts workers.Attempts) {
	var sets []hosts.Set
	if n.build.hasPHP() {
		sets = plan.Sets(n.cfg)
	}
	machine := scaling.ThisMachine(n.reservedBytes)
	n.hosts = hosts.New(hosts.Config{
		Program: n.build.PHPHost, Web: []string{n.build.Programs.Pogod.Path, "web-host"},
		Locate: n.build.Programs.Locate, Fork: n.cfg.PHP.Fork, Sets: sets, Clock: clock.System(), Log: n.log,
		Named:         func(lease uint64) (hosts.Named, bool) { return n.runners.Named(lease) },
		Machine:       machine,
		Printed:       n.queue.Printed,
		Tally:         n.history.History.Pages.Add,
		RestartSignal: func() string { return n.kv.Peek(reload.RestartKey) },
		Load: func(w *link.WorkerSpec) link.Load {
			if w.Dispatch {
				return n.tasks.Load(w.Name)
			}
			return n.runners.Load(w.Name)
		},
		Absent: func(w *link.WorkerSpec) map[int]uint64 { return n.runners.Absent(w.Name) },
		Leave: func(pid int) {
			n.runners.Leave(pid)
			n.tasks.Retire(pid)
		},
		Left: func(pid int) {
			n.runners.Left(pid)
			n.tasks.Left(pid)
		},
	})

	n.runners = workers.NewRunners(workers.Config{
		Workers: plan.Workers(n.cfg), Reservations: n.group.FSM, Session: n.proposer, Attempts: attempts,
		Leader: n.toLeader, Processes: n.hosts, Untie: n.kv.Untie, Alone: n.cluster == nil, Settle: n.queue.SettleMany,
		Ack: n.queue.Ack, Output: n.hosts.Output, KillGrace: n.cfg.PHP.KillGrace, Clock: clock.System(), Log: n.log,
		Progress: n.progress, Scripts: n.scripts, Payloads: n.queue, Budget: n.budget,
		Touch:      n.queue.Touch,
		Room:       func() int { return machine.Room(nil) },
		IsSetAside: func(name string) bool { return n.current.Config().Queue.IsSetAside(name) },
		SlowAfter:  func() time.Duration { return n.current.Config().PHP.SlowJob },
		OnSlow:     func(lease uint64, after time.Duration) { n.inspector().LogSlow(lease, after) },
	})
	n.background.Go(func() { n.scripts.Run(n.life) })
	n.taskShare.Store(n.shares().Tasks)
	n.tasks = tasks.NewDispatch(tasks.DispatchConfig{
		Pools: plan.TaskPools(n.cfg), Processes: n.hosts, KillGrace: n.cfg.PHP.KillGrace,
		Memory: n.taskShare.Load, Clock: clock.System(), Log: n.log,
	})
}

// earlyCalls creates the queues that a reload has not committed yet, before it answers a call of PHP that names one.
type earlyCalls struct {
	*functions.Server
	proposals *definitions.Submitter
}

// Serve implements link.Handler.
func (h earlyCalls) Serve(c *link.Conn, op link.Op, f *link.Fields) error {
	h.proposals.CreateNamed(c.Peer.Role, op, *f)
	return h.Server.Serve(c, op, f)
}

// launcherFile is the script that runs PHP with the node's own programs: for schedules, and as the php in PATH.
const launcherFile = "pogod-php"

// prepareCommandLine returns how the runs of schedules start PHP. It also sets the variables by which scripts find a
// php that is connected: all hosts and runs inherit the node's environment.
func prepareCommandLine(own *programs.Set, cfg *config.Config, dataDir string, log *slog.Logger) (php [2]string) {
	bin := programs.Bin{Data: dataDir, App: cfg.PHP.App}
	php, err := own.WriteLauncher(bin, launcherFile, cfg.Node.Socket)
	if err != nil {
		log.Warn("schedules run the php command line that is installed, also after it was replaced", "error", err)
	}
	if !own.HoldsPHP() {
		return php
	}

	// The installed launcher comes first: all users can start it, as they can start php.
	binary := own.Launcher
	if path, unfit := bin.FirstIn(os.Getenv("PATH")); cmp.Or(err, unfit) == nil {
		_ = os.Setenv("PATH", path) // it fails only for a zero byte
		binary = cmp.Or(binary, php[1])
	} else {
		log.Warn(`a script that starts "php" by name gets one that is not connected to the node: `+
			"start PHP_BINARY, or correct [node] data_dir", "error", cmp.Or(err, unfit))
	}
	if binary != "" {
		_ = os.Setenv("PHP_BINARY", binary) // likewise
	}
	return php
}
