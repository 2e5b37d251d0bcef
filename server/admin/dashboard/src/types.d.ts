// What documents.d.ts, which is generated, does not have.
declare namespace Api {
	// Short names for parts of the node's documents.
	type State = JobChange["state"];
	type Series = Plot["done"];
	type Measure = Exclude<keyof Plot, "from" | "step" | "marks" | "tracked" | "released">;
	/** processes is the least. */
	type Sized = Pick<Worker, "processes" | "max_processes" | "current_processes">;

	// Only Laravel answers these.
	interface Identity {
		csrf_token?: string;
		application?: { name: string; url: string };
		batches?: boolean;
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
