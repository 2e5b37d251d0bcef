// Stocks the node of newBrowserShop through its API, as somebody else would. The node must need no token.

import assert from "node:assert/strict";
import { eventually } from "./visit.js";

export class Shop {
	constructor({ page, url }) {
		this.request = page.request;
		this.root = `${url}api/v1/`;
	}

	async ask(method, path, data) {
		const response = await this.request.fetch(this.root + path, { method, data });
		assert.ok(response.ok(), `${method} ${path}: ${await response.text()}`);
		return response.json();
	}

	get = (path) => this.ask("GET", path);
	post = (path, data = {}) => this.ask("POST", path, data);
	job = ({ queue, id }) => this.get(`queues/${queue}/jobs/${id}`);

	async push(queue, payload, options = {}) {
		const { id } = await this.post(`queues/${queue}/jobs`, { payload, name: "Order1", ...options });
		return { queue, id, view: `#/job?queue=${queue}&id=${id}` };
	}

	async pushMany(count, queue, options) {
		for (let left = count; left > 0; left -= 50) {
			await Promise.all(Array.from({ length: Math.min(left, 50) }, () => this.push(queue, "done", options)));
		}
	}

	async until(job, isSo) {
		assert.ok(await eventually(async () => isSo(await this.job(job))), `job ${job.id} never has ${isSo}`);
		return job;
	}

	/** Lets the worker run a job of kinds.php, until it has come to a state. */
	async worked(kind, state) {
		return this.until(await this.push("work1", kind), (job) => job.state === state);
	}

	/** Takes the next job of remote1, as a remote worker. */
	async take(worker) {
		const poll = async () => (await this.post("offers", { worker, queues: ["remote1"] })).offer;
		let offer;
		assert.ok(await eventually(async () => (offer = await poll())), "no job is offered");
		await this.post(`queues/remote1/offers/${offer.id}/accept`, { worker, timeout: 3600 });
	}
}
