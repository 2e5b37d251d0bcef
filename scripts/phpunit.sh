# shellcheck shell=bash
# What a stage of .ci/run asks of PHPUnit; stages.sh explains the variables. Sourced by the frameworks' scripts.

# phpunit_options NAME sets options, for a process whose results are to have that name. In TEST_EXCEPT, a test
# with "NAME/" before it is left out by that process alone.
phpunit_options() {
	local except
	except=$(tr '|' '\n' <<<"${TEST_EXCEPT:-}" | sed -e "s,^$1/,," -e '\,/,d' | paste -sd '|')

	options=()
	[ -z "${TEST_RESULTS:-}" ] || options+=(--log-junit "$(mktemp "$TEST_RESULTS/$1.XXX.xml")")
	[ -z "${TEST_ONLY:-}" ] || options+=(--filter "/\\\\($TEST_ONLY)\\b/")
	[ -z "$except" ] || options+=(--exclude-filter "/\\\\($except)\\b/")
}

# in_time COMMAND... ends it if it hangs.
in_time() {
	timeout --foreground --verbose --kill-after 10 "${TEST_MINUTES:-0}m" "$@"
}

# await_parts DIRECTORY shows the logs of the processes in pids, under their titles, and fails if one has failed. Each
# log is named after its index. A warning or a risky test fails a process too, but its results do not say so.
# shellcheck disable=SC2154 # the caller has both arrays
await_parts() {
	local part log status=0
	for part in "${!pids[@]}"; do
		log=$1/$part.log
		if ! wait "${pids[part]}"; then
			status=1
			if [ -n "${TEST_RESULTS:-}" ] && ! grep -qE '(ERRORS|FAILURES)!' "$log"; then
				{ echo "${titles[part]} has failed:" && tail -n 20 "$log" | sed 's/^/| /'; } >>"$TEST_RESULTS/faults"
			fi
		fi
		say "${titles[part]}:"
		cat "$log"
	done
	return "$status"
}
