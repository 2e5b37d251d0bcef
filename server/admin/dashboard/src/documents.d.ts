// The members of /api/v1 that the dashboard reads. docs/reference/openapi.yaml has all of them.
declare namespace Api {
	type Time = string;
	type State = "ready" | "delayed" | "reserved" | "failed" | "completed";
	type Counts = Record<State, number>;

	interface Session {
		name: string;
		role: "" | "app" | "read" | "operate" | "admin";
		session: boolean;
		tokens: boolean;
		// Only through Laravel.
		csrf_token?: string;
		application?: { name: string; url: string };
		batches?: boolean;
	}

	interface Overview {
		at: Time;
		node: { id: string; name: string; mode: string; version: string };
		ready: boolean;
		reason: string;
		jobs: Counts;
		queues: { total: number; paused: string[]; paused_total: number; limited: { queue: string; waits_for: string }[] };
		oldest: { queue: string; since: Time } | null;
		unserved: string[];
		notes: string[];
		nodes: { total: number; down: string[]; silent: string[]; leader: string };
		schedules: {
			total: number;
			paused: number;
			paused_names: string[];
			failing: string[];
			failing_total: number;
			missed: string[];
		};
		processes: { total: number; running: number };
		names: boolean;
		locks: boolean;
		limits: boolean;
		reloaded_at: string;
		pages: RecentPages;
		outboxes?: Outboxes;
	}

	interface Outboxes {
		outboxes: Outbox[];
		total: number;
	}

	interface Outbox {
		name: string;
		waiting: number;
		refused: number;
		refusal: string;
		oldest_age: number | null;
		sweeper: string;
		swept_ago: number | null;
		stale: boolean;
		receipts: number;
		trouble: string;
		problem: string;
		advice: string;
	}

	interface Route {
		method: string;
		route: string;
		guessed: boolean;
	}

	interface PageSums {
		requests: number;
		failed: number;
		p50: number | null;
		p95: number | null;
	}

	interface RecentPages extends PageSums {
		seconds: number;
		failed_since_reload: number;
		failing: number;
		worst: Route | null;
		missing: { node: string; reason: string }[];
	}

	interface PageError extends Route {
		at: Time;
		node: string;
		status: number;
		message: string;
	}

	interface Pages extends Pick<RecentPages, "missing"> {
		since: Time;
		total: PageSums;
		routes: (Route & PageSums)[];
		other: PageSums | null;
		errors: PageError[];
		nodes: (PageSums & { node: string; since: Time })[];
	}

	interface PageHistory extends Pick<History, "from" | "step" | "marks">, Record<keyof PageSums, Series> {}

	interface Doctor {
		findings: { check: string; level: "ok" | "warning" | "problem"; text: string; advice: string }[];
	}

	interface Notices {
		open: { kind: string; subject: string; since: Time; text: string }[];
	}

	interface Queue {
		queue: string;
		pending: number;
		delayed: number;
		reserved: number;
		failed: number;
		completed: number;
		paused: boolean;
		waiting_since: Time | null;
		waits_for: string;
		limits: Limits;
		configured_limits: Limits;
		override_until: Time | null;
		paused_until: Time | null;
		held_until: Time | null;
		groups: number;
	}

	/** 0 and "" are no limit. */
	interface Limits {
		concurrency: number;
		rate: string;
		group_concurrency: number;
		group_rate: string;
	}

	interface Group {
		group: string;
		pending: number;
		reserved: number;
		held_until: Time | null;
		waits_for: string;
	}

	interface Groups {
		groups: Group[];
		total: number;
	}

	interface Queues {
		queues: Queue[];
		total: number;
	}

	interface Found {
		id: string;
		queue: string;
		state: State;
		name: string;
		tags: string[];
		group: string;
		waits_for: string;
		priority: number;
		payload: string;
		payload_bytes: number;
		pushed_at: Time;
		due_at: Time | null;
		reserved_at: Time | null;
		ended_at: Time | null;
		attempts: number;
		max_attempts?: number;
		reason: string;
		stopping: boolean;
		stopped: boolean;
		original_id: string;
		// An older node sends neither.
		step_count?: number;
		awaits?: Awaited | null;
	}

	interface Awaited {
		kind: "sleep" | "signal";
		name: string;
	}

	interface JobStep {
		kind: "step" | "sleep" | "signal";
		name: string;
		started_at: Time | null;
		until: Time | null;
		ended_at: Time | null;
		timed_out: boolean;
		result: string | null;
		sent_by: Origin | null;
		pushed: { queue: string; id: string; duplicate?: boolean }[];
		pushed_count: number;
	}

	interface Origin {
		kind: string;
		name: string;
		queue: string;
		id: string;
	}

	interface Job extends Found {
		origin: Origin | null;
		worker: string;
		reserved_by: string;
		expires_at?: Time;
		timeout?: number;
		backoff?: number[];
		unique_key?: string;
		at_most_once?: boolean;
		output: string;
		history: Attempt[];
		trail: EarlierJob[];
		trail_omitted: number;
		payload_corrected: boolean;
		steps?: JobStep[];
	}

	interface EarlierJob {
		id: string;
		pushed_at: Time;
		ended_at: Time;
		outcome: string;
		reason: string;
		attempts: number;
		corrected: boolean;
		history: Attempt[];
	}

	interface Attempt {
		attempt: number;
		started_at: Time;
		ended_at: Time;
		node: string;
		worker: string;
		outcome: string;
		reason: string;
		output: string;
	}

	/** One slice of a long piece of work. */
	interface Step {
		scanned: number;
		total: number;
		next_cursor: string | null;
	}
	interface Search extends Step {
		jobs: Found[];
	}
	interface Counted extends Step {
		count: number;
		skipped?: number;
		until?: string;
		since?: Time;
		before?: Time;
		contents?: Contents;
	}
	type Contents = Record<"reasons" | "messages" | "names" | "queues", { text: string; count: number }[]>;

	interface Reasons {
		reasons: { key: string; label: string; count: number; newest_at: Time }[];
		other: number;
		complete: boolean;
	}

	type Series = (number | null)[];
	type Measure =
		"pushed" | "done" | "failed" | "postponed" | "waiting" | "wait_p50" | "wait_p95" | "run_p50" | "run_p95";
	interface History extends Record<Measure, Series> {
		from: number;
		step: number;
		marks: { at: number; kind: string }[];
		tracked: boolean;
	}

	interface ProcessHistory extends Pick<History, "from" | "step" | "marks"> {
		hosts: { name: string; processes: Series; busy: Series }[];
	}

	interface Figures {
		name: string;
		queue: string;
		pushed: number;
		done: number;
		failed: number;
		released: number;
		wait_p50: number | null;
		wait_p95: number | null;
		run_p50: number | null;
		run_p95: number | null;
	}

	interface Rows {
		seconds: number;
		total: Figures;
		other: Figures | null;
		rows: Figures[];
	}

	interface Run {
		slot: Time | null;
		job: string;
		outcome: string;
		started_at: Time | null;
		ended_at: Time | null;
		duration_ms: number;
	}

	interface RunDetail extends Run {
		node: string;
		attempts: number;
		reason: string;
		output: string;
		cut_off: string;
	}

	interface Schedule {
		name: string;
		cron: string;
		every: string;
		at: string;
		timezone: string;
		queue: string;
		paused: boolean;
		next_at: Time | null;
		refused: string;
		uncomputable: string;
		fired: number;
		missed: number;
		skipped: number;
		failed: number;
		last_missed_at: Time | null;
		missed_reason: string;
		backfill_from: Time | null;
		failing_since: Time | null;
		last_run: Run | null;
	}

	interface Upcoming {
		from: number;
		step: number;
		schedules: { name: string; count: number; more: boolean; quarters: string }[];
	}

	interface JobOutput {
		running: boolean;
		unavailable: string;
		output: string;
	}

	interface Frame {
		function: string;
		file: string;
		line: number;
	}

	interface JobStack {
		at: Time;
		unavailable: string;
		frames: Frame[];
		cut: boolean;
		approximate: boolean;
	}

	interface Lock {
		name: string;
		owner: string;
		fence: number;
		since: Time;
		expires_in: number | null;
		node: string;
		tied: boolean;
		origin: Origin | null;
		holder?: "running" | "ended" | "unknown";
	}

	interface Locks {
		locks: Lock[];
		cursor: string;
		now: Time;
	}

	interface Store extends Record<"locks" | "values" | "capacity", { keys: number; bytes: number }> {
		waiters: number;
		totals: { acquired: number; forced: number };
	}

	interface Process {
		pid: number;
		state: string;
		job: { queue: string; id: string; name: string; attempt: number; since: Time } | null;
	}

	/** processes is the least. A node of an older version has 0 for the other two. */
	interface Sized {
		processes: number;
		max_processes: number;
		current_processes: number;
	}

	interface Worker extends Sized {
		name: string;
		queues: string[];
		running: number;
		restarts: number;
		last_error: string;
		last_error_at: Time | null;
		stalled: boolean;
		list: Process[];
	}

	interface Report {
		version: string;
		started_at: Time;
		ready: boolean;
		notes: string[];
		storage: {
			file_bytes: number;
			log_bytes: number;
			disk_free_bytes: number;
			low_space: boolean;
			sync_median_ms: number;
			slow: boolean;
		};
		workers: Worker[];
		pools: (Sized & { name: string; running: number; queued: number; done: number; failed: number })[];
		web: Sized & { mode: string; busy: number; waiting: number; requests: number; failures?: number };
		hub: { connections: number } | null;
	}

	interface Member {
		id: string;
		name: string;
	}

	interface Node extends Member {
		address: string;
		voter: boolean;
		leader: boolean;
		self: boolean;
		up: boolean;
		last_heard_at: Time | null;
		lag: number;
		round_trip_ms: number;
		clock_offset_ms: number | null;
		error: string;
		report: Report | null;
	}

	interface App {
		id: string;
		connections: number;
		channels: number;
	}

	interface Channels {
		channels: { name: string; kind: string; subscribers: number; users: number | null }[];
		unanswered: string[];
		total: number;
	}

	interface Batch {
		id: string;
		name: string;
		total: number;
		pending: number;
		failed: number;
		progress: number;
		created_at: Time;
		finished_at: Time | null;
		cancelled_at: Time | null;
		tag: string;
	}
}

/** What a component draws, and what may stand inside one. */
type Drawn = import("preact").ComponentChildren;

/** The parameters of an address. Empty ones are left out. */
type Params = Record<string, string | number | undefined>;

/** What every view is given. */
interface ViewProps {
	params: Record<string, string>;
	overview: Api.Overview;
}
