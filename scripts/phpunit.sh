# shellcheck shell=bash
# What a stage of .ci/run asks of PHPUnit; stages.sh explains the variables. Sourced by the frameworks' scripts.

# phpunit_options NAME sets options, for a process whose results are to have that name.
phpunit_options() {
	local only except
	only=$(tests_of "$1" "${TEST_ONLY:-}")
	except=$(tests_of "$1" "${TEST_EXCEPT:-}")

	options=()
	[ -z "${TEST_RESULTS:-}" ] || options+=(--log-junit "$(mktemp "$TEST_RESULTS/$1.XXX.xml")")
	[ -z "$only" ] || options+=(--filter "/\\\\($only)\\b/")
	[ -z "$except" ] || options+=(--exclude-filter "/\\\\($except)\\b/")
}

# tests_of NAME LIST prints what a list of tests says to that process. A test with "NAME/" before it is for it alone.
tests_of() {
	tr '|' '\n' <<<"$2" | sed -e "s,^$1/,," -e '\,/,d' | paste -sd '|'
}

# in_time COMMAND... ends it if it hangs.
in_time() {
	timeout --foreground --verbose --kill-after 10 "${TEST_MINUTES:-0}m" "$@"
}

# await_parts DIRECTORY shows the logs of the processes in pids, under their titles, and fails if one has failed. Each
# log is named after its index.
# shellcheck disable=SC2154 # the caller has both arrays
await_parts() {
	local part log status=0
	for part in "${!pids[@]}"; do
		log=$1/$part.log
		if ! wait "${pids[part]}"; then
			status=1
			[ -z "${TEST_RESULTS:-}" ] || beyond_results "${titles[part]}" "$log" >>"$TEST_RESULTS/faults"
		fi
		say "${titles[part]}:"
		cat "$log"
	done
	return "$status"
}

# beyond_results TITLE LOG prints what the results of a failed process may lack: an error of a data provider or of a
# class's set-up, a warning, or a risky test.
beyond_results() {
	if ! grep -q 'FAILURES!' "$2" || grep -qE 'Tests: .*(Risky|Warnings): ' "$2"; then
		echo "$1 has failed:"
		quote_causes "$2"
	fi
}

# quote_causes LOG prints the head of each thing that PHPUnit has listed, or else the end of the log.
quote_causes() {
	{ grep -aE --after-context 2 --no-group-separator '^[0-9]+\) ' "$1" || tail -n 20 "$1"; } | sed 's/^/| /'
}
