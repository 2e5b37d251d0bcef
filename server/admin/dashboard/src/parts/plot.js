// One plot over time, with a legend that shows the values under the pointer.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import uPlot from "uplot";
import { clock, day, moment, zone } from "../format.js";
import { html } from "./html.js";

/**
 * @typedef {object} Line
 * @property {string} label
 * @property {"accent" | "good" | "warn" | "bad" | "faint"} colour a variable of the style sheet
 * @property {boolean} [filled]
 * @property {boolean} [dashed]
 * @property {Api.Series} values
 *
 * @typedef {object} PlotProps
 * @property {string} title
 * @property {number[]} times unix seconds
 * @property {Line[]} lines
 * @property {Api.Plot["marks"]} marks
 * @property {(value: number | null) => string} format
 * @property {(value: number) => string} tick
 * @property {boolean} [log] durations, on a logarithmic axis
 */

const height = 150;

/** Where a logarithmic axis has its lines, in seconds. */
const decades = [0.001, 0.01, 0.1, 1, 10, 60, 600, 3600, 21_600, 86_400, 604_800];

/** @param {string} name @returns {string} */
const colour = (name) => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`).trim();

/** @param {PlotProps} props @returns {Drawn} */
export function Plot(props) {
	const { title, times, lines, format, log } = props;
	const box = useRef(/** @type {HTMLElement | null} */ (null));
	const plot = useRef(/** @type {uPlot | undefined} */ (undefined));
	const latest = useRef(props);
	const [pointed, setPointed] = useState(/** @type {number | null} */ (null));
	latest.current = props;

	useLayoutEffect(() => {
		const element = /** @type {HTMLElement} */ (box.current);
		const made = new uPlot(
			{ ...options(() => latest.current, setPointed), width: element.clientWidth, height },
			[[]],
			element,
		);
		plot.current = made;

		const sizes = new ResizeObserver(() => made.setSize({ width: element.clientWidth, height }));
		const repaint = () => made.redraw(false, true);
		sizes.observe(element);
		addEventListener("theme", repaint);
		document.fonts.ready.then(repaint);

		return () => {
			sizes.disconnect();
			removeEventListener("theme", repaint);
			made.destroy();
		};
	}, []);

	useLayoutEffect(() => {
		const drawn = lines.map(({ values }) => {
			return log ? values.map((v) => (v === null ? v : Math.max(v, decades[0]))) : values;
		});
		plot.current?.setData([times, ...drawn]);
	}, [times]);

	/** @param {Line} line @returns {number | null} */
	const shown = ({ values }) => (pointed === null ? values.findLast((v) => v !== null) : values[pointed]) ?? null;

	return html`<section class="card plot">
		<header>
			<h2>${title}</h2>
			<div class="aside">${pointed !== null && times[pointed] ? moment(times[pointed]) : zone()}</div>
		</header>
		<div class="legend">
			${lines.map((line) => html`
				<span class="key ${line.colour}">${line.label} <b>${format(shown(line))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${box} role="img" aria-label="${title}, over time"></div>
	</section>`;
}

/**
 * @param {() => PlotProps} props
 * @param {(index: number | null) => void} point
 * @returns {Omit<uPlot.Options, "width" | "height">}
 */
function options(props, point) {
	const { lines, log, tick } = props();
	const axis = { stroke: () => colour("muted"), font: "11px Inter, sans-serif", ticks: { show: false } };

	/** @type {uPlot.Range.Function} */
	const wholeDecades = (_, least, most) => {
		const low = Math.min(decades.findLastIndex((d) => d <= (least ?? 0.01)), decades.length - 2);
		const high = decades.find((d, i) => i > low && d >= (most ?? 1)) ?? most;
		return [decades[Math.max(low, 0)], high];
	};

	return {
		legend: { show: false },
		padding: [12, 16, 0, 0],
		cursor: { y: false, drag: { x: false }, sync: { key: "time" }, points: { size: 6 } },
		scales: {
			y: log
				? { distr: 3, range: wholeDecades }
				: { range: (_, __, most) => [0, Math.max((most ?? 0) * 1.1, 4)] },
		},
		axes: [
			{
				...axis,
				size: 26,
				space: 70,
				grid: { show: false },
				values: (_, times, __, ___, step) =>
					times.map((t) => (step >= 86_400 || clock(t) === "00:00" ? day(t) : clock(t))),
			},
			{
				...axis,
				size: 60,
				space: 28,
				grid: { stroke: () => colour("line"), width: 1 },
				values: (_, values) => values.map((v) => (v === null ? "" : tick(v))),
				...(log && {
					splits: (_, __, least, most) => decades.filter((d) => d >= least && d <= most),
					filter: (_, all) => all,
				}),
			},
		],
		series: [
			{},
			...lines.map((line) => ({
				width: 1.5,
				stroke: () => colour(line.colour),
				dash: line.dashed ? [4, 4] : undefined,
				fill: line.filled ? () => `${colour(line.colour)}1f` : undefined,
				points: { show: false, size: 3, fill: () => colour(line.colour), filter: alone },
			})),
		],
		hooks: {
			setCursor: [(made) => point(made.cursor.idx ?? null)],
			draw: [(made) => drawMarks(made, props().marks)],
		},
	};
}

/**
 * A value between two holes has no line, so it gets a dot.
 * @param {uPlot} made
 * @param {number} series
 * @returns {number[]}
 */
function alone(made, series) {
	const values = Array.from(made.data[series] ?? []);
	return values.flatMap((v, i) => (v !== null && (values[i - 1] ?? values[i + 1] ?? null) === null ? [i] : []));
}

/** @param {uPlot} made @param {Api.Plot["marks"]} marks @returns {void} */
function drawMarks(made, marks) {
	const { ctx, bbox } = made;
	const pixel = uPlot.pxRatio;

	ctx.save();
	ctx.strokeStyle = ctx.fillStyle = colour("muted");
	ctx.lineWidth = pixel;
	ctx.font = `${10 * pixel}px Inter, sans-serif`;
	ctx.textAlign = "center";
	ctx.textBaseline = "bottom";
	ctx.setLineDash([2 * pixel, 3 * pixel]);

	let labelled = -Infinity;
	for (const { at, kind } of marks) {
		// One in the step that is not over yet stands at the end.
		const x = Math.min(Math.round(made.valToPos(at, "x", true)), bbox.left + bbox.width);
		if (!(x >= bbox.left)) continue;

		ctx.beginPath();
		ctx.moveTo(x, bbox.top);
		ctx.lineTo(x, bbox.top + bbox.height);
		ctx.stroke();

		const middle = Math.max(x, bbox.left + 14 * pixel); // clear of the axis
		if (middle - labelled > 40 * pixel) ctx.fillText(kind, (labelled = middle), bbox.top);
	}
	ctx.restore();
}
