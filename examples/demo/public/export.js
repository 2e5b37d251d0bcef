// Follows an export. The hub's events move the bar, and the handle tells what the page has missed.

const handle = location.pathname.split("/")[2];
const [bar, status, link] = ["progress", "[role=status]", "a"].map((selector) => document.querySelector(selector));
let isOver = false;

if (handle) {
	ask();
	listen();
	setInterval(ask, 5000); // a job that crashes sends no event
}

/** Just enough of Pusher's protocol. A real shop uses pusher-js or Laravel Echo. */
function listen() {
	const socket = new WebSocket(`${location.origin.replace("http", "ws")}/app/shop-key?protocol=7`);
	const send = (event, data) => socket.send(JSON.stringify({ event, data }));
	const handlers = {
		"pusher:connection_established": () => send("pusher:subscribe", { channel: `export.${handle}` }),
		"pusher:ping": () => send("pusher:pong", {}),
		"pusher_internal:subscription_succeeded": () => ask(), // the job may have ended before this
		progress: (data) => showProgress(JSON.parse(data)),
		written: () => ask("&wait"), // the job sends this just before its ack
	};

	socket.onmessage = (message) => {
		const { event, data } = JSON.parse(message.data);
		handlers[event]?.(data);
	};
	socket.onclose = () => isOver || setTimeout(listen, 1000);
}

async function ask(wait = "") {
	if (isOver) return;

	const answer = await fetch(`?status${wait}`).catch(() => null);
	const job = answer?.ok && (await answer.json());
	if (!job || isOver) return;

	if (job.ended || job.state === "unknown") {
		showEnd(job);
	} else if (job.progress) {
		showProgress(job.progress);
	} else if (bar.value === 0) {
		bar.hidden = false;
		status.textContent = "Waiting for a worker…";
	}
}

/** What pogod has kept can be a second behind the events, so the bar never goes back. */
function showProgress({ done, total, percent }) {
	if (isOver || percent < bar.value) return;

	bar.hidden = false;
	bar.value = percent;
	status.textContent = `${done} of ${total} orders`;
}

function showEnd({ state, result }) {
	isOver = true;
	bar.hidden = link.hidden = !result;
	if (!result) {
		status.textContent = state === "unknown" ? "This export is no longer kept." : "The export did not finish.";
		return;
	}

	bar.value = 100;
	status.textContent = `${result.orders} orders are exported.`;
	link.textContent = `Download ${result.name}`;
}
