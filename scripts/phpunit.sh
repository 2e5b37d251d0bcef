# shellcheck shell=bash
# What a stage of .ci/run asks of PHPUnit; stages.sh explains the variables. Sourced by the frameworks' scripts.

# phpunit_options NAME sets options, for a process whose results are to have that name.
phpunit_options() {
	options=()
	[ -z "${TEST_RESULTS:-}" ] || options+=(--log-junit "$(mktemp "$TEST_RESULTS/$1.XXX.xml")")
	[ -z "${TEST_ONLY:-}" ] || options+=(--filter "/\\\\($TEST_ONLY)\\b/")
	[ -z "${TEST_EXCEPT:-}" ] || options+=(--exclude-filter "/\\\\($TEST_EXCEPT)\\b/")
}

# in_time COMMAND... ends it if it hangs.
in_time() {
	timeout --foreground --verbose --kill-after 10 "${TEST_MINUTES:-0}m" "$@"
}
