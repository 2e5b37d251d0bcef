import assert from "node:assert/strict";
import test from "node:test";
import { scaleOf } from "../src/scale.js";

const day = 86_400;
const between = (from, to) => ({ from, to });
const percent = (scale, interval) => {
	const { left, width, shortened } = scale.place(interval);
	return [Math.round(left * 100), Math.round(width * 100), shortened];
};

test("short waits are drawn to scale", () => {
	const [a, nap, b] = [between(0, 3), between(3, 7), between(7, 10)];
	const scale = scaleOf([a, b], [nap]);
	assert.deepEqual(
		[a, nap, b].map((one) => percent(scale, one)),
		[
			[0, 30, false],
			[30, 40, false],
			[70, 30, false],
		],
	);
	assert.deepEqual(scale.shortened, []);
});

test("a day's sleep leaves room for steps of 5 ms", () => {
	const [a, nap, b] = [between(0, 0.005), between(0.005, day), between(day, day + 0.015)];
	const scale = scaleOf([a, b], [nap]);
	assert.deepEqual(
		[a, nap, b].map((one) => percent(scale, one)),
		[
			[0, 20, false],
			[20, 20, true],
			[40, 60, false],
		],
	);
	assert.deepEqual(scale.shortened, [nap]);
});

test("500 gaps take half of the line", () => {
	const work = Array.from({ length: 501 }, (_, i) => between(i * day, i * day + 1));
	const scale = scaleOf(work);
	assert.equal(Math.round(100 * work.reduce((sum, one) => sum + scale.place(one).width, 0)), 50);
});

test("what may have been a wait gets no more room than the work", () => {
	const [unsure, sure] = [between(0, day), between(day, day + 1)];
	assert.deepEqual(percent(scaleOf([sure], [], [unsure]), unsure), [0, 50, true]);
});

test("work that overlaps counts once", () => {
	const [a, b] = [between(0, 8), between(2, 10)];
	assert.deepEqual(percent(scaleOf([a, b]), b), [20, 80, false]);
});

test("a line without work, or without length, has places", () => {
	assert.deepEqual(percent(scaleOf([], [between(0, day)]), between(0, day)), [0, 100, false]);
	assert.deepEqual(percent(scaleOf([between(5, 5)]), between(5, 5)), [0, 0, false]);
});
