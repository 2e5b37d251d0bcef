// Package config reads the node's configuration from a TOML file, the environment and the flags.
// Later sources override earlier ones.
//
//	[node] include  <  file pogod.toml  <  POGOD_* of the environment  <  --data, --app, --advertise
//
// A variable is named after its key: POGOD_KEY for [node], and POGOD_SECTION_KEY for [php], [web],
// [queue], [websocket], [notices], [admin] and [cluster]. Lists and tables have no variable. Nor does
// [node] socket, because POGOD_SOCKET tells PHP which node to connect to.
//
// Without a file every default works on a laptop: a single node in production
// mode, with its data in ./.pogod and everything on loopback.
//
// # Strict
//
// An unknown key, a value of the wrong type and a bad value are refused. The error shows the file,
// the line, a caret and the key that was probably meant:
//
//	pogod.toml:7:1: unknown key "process" in [web]: did you mean "processes"?
//	  7 | process = 4
//	    | ^^^^^^^
//
// Package typed reads durations, sizes, numbers, booleans and words, in every form with one meaning.
//
// A setting that has no effect is refused if the node would be less safe than it asks for. Otherwise it is listed in
// Config.Inert.
//
// # Variables in the file
//
// ${NAME} in any string of the file, also in a list or a table, is replaced by that environment
// variable. A variable that is not set is an error, unless it is written ${NAME:-default}. $${ is a literal ${.
//
// # One row for each key
//
// keys.go has a row for each key. Defaults, decoding, variables, reloads, "pogod config"
// and docs/reference/configuration.md follow from it; details_test.go continues some rows for that page.
// complete.go has the defaults and checks that involve several keys.
//
// # Paths
//
// A path in the file is relative to the file. A path in the environment or a flag is relative to
// the working directory. [web] root and a worker's script are relative to the application. Config
// holds absolute paths with unresolved symbolic links, so that their users follow a symlink that a
// deployment has changed.
//
// The package reads the file, the one that it includes, and their secret files.
// Without a file, it looks for queue-worker.php and dispatch-worker.php in the application.
// Check also looks at the paths that the values name.
// Values from the file, the environment and flags pass the same checks.
package config
