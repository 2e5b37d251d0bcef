# shellcheck shell=bash
# Runs stages one after the other, goes on after a failure, and reports on all of them. Sourced after progress.sh.
#
# A stage is a command. Those that run tests heed these variables:
#
#   TEST_ONLY, TEST_EXCEPT   tests to run or to leave out, with "|" between them: TestName, SomeTest::testName, SomeTest
#   TEST_MINUTES             when a process that runs tests is taken to hang
#   TEST_RESULTS             a directory for their results, in JUnit's XML, and for a file "faults" with anything else

# begin_stages DIRECTORY empties it. Each stage gets a folder there, which cluster_test/report reads.
begin_stages() {
	stages_dir=$1
	stages_passed=()
	mkdir -p "${stages_dir%/*}"
	exec 8>"$stages_dir.lock"
	flock --nonblock 8 || die "another run writes to $stages_dir"
	rm -rf "$stages_dir"
	mkdir -p "$stages_dir"
	trap 'jobs -p | xargs -r kill' EXIT
}

# stage NAME COMMAND... lets the command write to a file: a process that it leaves behind would keep a pipe open.
stage() {
	local dir=$stages_dir/$1 began=$SECONDS verdict=failed pid TIMEFORMAT='%0U %0S'
	mkdir "$dir"
	touch "$dir/log"
	echo "${TEST_ONLY:-}" >"$dir/only"
	printf '\n== %s\n' "$1"

	# Where nobody watches, a stage that hangs is ended with its process group. That could not ask for a password.
	local limit=(timeout --verbose --kill-after 30 "$((${TEST_MINUTES:-0} + 30))m")
	[ ! -t 0 ] || limit=()

	TEST_RESULTS=$(realpath "$dir") "${limit[@]}" env --default-signal=INT,QUIT "${@:2}" \
		>>"$dir/log" 2>&1 </dev/null 8>&- &
	pid=$!
	tail --lines +1 --follow --sleep-interval 0.1 --pid "$pid" "$dir/log" &
	if { time wait "$pid"; } 2>"$dir/processor"; then
		verdict=passed
		stages_passed+=("$1")
	fi
	wait

	echo "$1 $verdict $((SECONDS - began)) $(tail -n 1 "$dir/processor")" >>"$stages_dir/stages"
}

# make_stage TARGET does not make again what has passed as a stage.
make_stage() {
	stage "$1" make --no-print-directory "${stages_passed[@]/#/--assume-old=}" "$1"
}

# end_stages COMMAND reports, and fails if a stage has failed. With the name of a stage, the command repeats it.
end_stages() {
	local report=$stages_dir/report
	if ! scripts/env.sh go build -buildvcs=false -o "$report" ./cluster_test/report; then
		cat "$stages_dir/stages"
		return 1
	fi
	"$report" "$stages_dir" "$1"
}
