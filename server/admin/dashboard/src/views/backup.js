// What the overview says of the last good backup.
import { to } from "../address.js";
import { span } from "../format.js";

/** @param {Api.Overview["backup"]} backup @returns {string} */
export function lastBackup(backup) {
	// The words stay on one line when the header wraps.
	return (backup ? `last backup ${span(backup.age_seconds)} ago` : "no backup yet").replaceAll(" ", "\u00a0");
}

/** @param {Api.Overview["backup"]} backup @returns {Generator<import("./health.js").Finding>} */
export function* ofBackup(backup) {
	if (!backup?.overdue) return;

	yield {
		tone: "warn",
		href: to("schedules"),
		text: `The last good backup is ${span(backup.age_seconds)} old.`,
		advice: "See whether its schedule fails, is paused or was removed.",
	};
}
