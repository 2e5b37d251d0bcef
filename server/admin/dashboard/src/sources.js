// Which files of a stack trace are the application's own, and where its directory is. The node knows neither for a
// remote worker or an earlier release, so both follow from the trace itself.

/** @typedef {import("./trace.js").Place} Place */

/** Packages, Debian's libraries, and archives. Laravel's published views are in a folder "vendor" too. */
const library = /(?<!\/views|\/lang)\/(?:vendor|pogod-packages|share\/php|share\/pogod)\/|^phar:/;

/** What Symfony generates, below an application's directory. */
const generated = "var/cache/";

/** The directory that has an application's packages, or what Symfony generates. */
const packagesIn = /^(?!phar:)(.*)(?<!\/views|\/lang)\/(?:vendor|pogod-packages|var\/cache)\//;

/** @param {string} file @returns {string} */
const withSlashes = (file) => (/^[A-Z]:\\/.test(file) ? file.replaceAll("\\", "/") : file);

/**
 * @param {Place[][]} traces
 * @returns {{root: string, isOwn: (file: string) => boolean, shorten: (file: string) => string}}
 * root is "" if no file shows it
 */
export function sourcesOf(traces) {
	/** @param {Place[]} places @returns {string[]} */
	const filesOf = (places) => places.map(({ file }) => withSlashes(file)).filter(Boolean);
	const pogod = traces.flat().flatMap(pogodsDirectory);
	/** @param {string} file @returns {boolean} */
	const isPogods = (file) => pogod.some((directory) => file.startsWith(directory));

	// The last place of a trace that was cut off has no function, so it may be pogod's.
	const certain = traces.flatMap((places) => places.filter(({ within }, i) => within || i === 0));
	const own = filesOf(certain).filter((file) => !library.test(file) && !isPogods(file));
	const root = rootOfPackages(filesOf(traces.flat())) ?? rootOfOwn(own.filter((file) => file.includes("/")));
	/** @param {string} file @returns {string | undefined} */
	const inRoot = (file) => (root && file.startsWith(`${root}/`) ? file.slice(root.length + 1) : undefined);

	return {
		root,
		isOwn(given) {
			const file = withSlashes(given);
			const relative = inRoot(file);
			if (!relative) return own.includes(file);
			return !library.test(`/${relative}`) && !relative.startsWith(generated) && !isPogods(file);
		},
		shorten: (file) => (inRoot(withSlashes(file)) ?? file).replace(/^.*\/share\/php\//, ""),
	};
}

/**
 * A linked package has its real path in a trace. pogod's is known by a class of its own that is in its usual file.
 * @param {Place} place
 * @returns {string[]} one, or none
 */
function pogodsDirectory({ file, within }) {
	const name = /^Pogod\\(?:Laravel\\|Symfony\\)?([\w\\]+)(?:->|::)/.exec(within)?.[1];
	const end = `/src/${name?.replaceAll("\\", "/")}.php`;
	const path = withSlashes(file);
	return name && path.endsWith(end) ? [`${path.slice(0, -end.length)}/src/`] : [];
}

/** @param {string[]} files @returns {string | undefined} the directory that has the packages of most */
function rootOfPackages(files) {
	/** @type {Map<string, number>} */
	const votes = new Map();
	for (const file of files) {
		const root = packagesIn.exec(file)?.[1];
		if (root) votes.set(root, (votes.get(root) ?? 0) + 1);
	}
	return [...votes].sort((a, b) => b[1] - a[1])[0]?.[0];
}

/** @param {string[]} files @returns {string} the directory that they share, but above the usual folders of code */
function rootOfOwn(files) {
	const release = files.map((file) => /^.*\/releases\/[^/]+(?=\/)/.exec(file)?.[0]).find(Boolean);
	if (release) return release;

	const [first = [], ...others] = files.map((file) => file.split("/").slice(0, -1));
	const differs = first.findIndex((name, i) => others.some((other) => other[i] !== name));
	const shared = differs < 0 ? first : first.slice(0, differs);

	// The directory itself may be /usr/src/app. One of those folders in it shows that.
	const code = shared.findLastIndex((name, i) => i > 1 && isForCode(name));
	const isRoot = [first, ...others].some((path) => isForCode(path[shared.length]));
	return (code < 0 || isRoot ? shared : shared.slice(0, code)).join("/");
}

/** @param {string | undefined} folder @returns {boolean} */
const isForCode = (folder) => folder === "app" || folder === "src";
