// When a backlog will clear.
import { withQuery } from "../api.js";
import { amount, span } from "../format.js";
import { calmly, usePoll } from "../poll.js";

/**
 * @param {string} [queue] without one, the fullest queues
 * @returns {(of: Api.Queue) => Api.Forecast | undefined}
 */
export function useForecasts(queue) {
	/** @type {import("../poll.js").Polled<Api.ForecastList>} */
	const { data, problem } = usePoll(withQuery("forecasts", { queue }), calmly);
	return (of) => (of.pending > 0 && !problem ? data?.forecasts.find((f) => f.queue === of.queue) : undefined);
}

/** @param {number} seconds @returns {string} without digits that a forecast cannot know */
function roughly(seconds) {
	const unit = seconds < 60 ? 5 : seconds < 3600 ? 60 : 600;
	return span(Math.max(Math.round(seconds / unit), 1) * unit).replaceAll(" ", "\u00a0");
}

/** @param {Api.Forecast} forecast @returns {string} what follows "The backlog" */
export function outlookOf({ outlook, clears_in, per_minute }) {
	switch (outlook) {
		case "clears":
			return `clears in about ${roughly(clears_in ?? 0)}`;
		case "grows":
			return `grows by ${amount(per_minute)} a minute`;
		case "steady":
			return "hardly changes";
		case "unserved":
			return "stays without a worker";
		case "unknown":
			return "has no forecast yet";
		default:
			return `stays while ${outlook}`;
	}
}
