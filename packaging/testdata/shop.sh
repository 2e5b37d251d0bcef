# shellcheck shell=bash
# The application in shop/, as the tests of an installation use it. Sourced, not run.

fail() {
	printf 'FAILED: %s\n' "$*" >&2
	exit 1
}

# wait_for WHAT COMMAND... returns when the command succeeds.
wait_for() {
	local limit=$((SECONDS + 90))
	until "${@:2}" >/dev/null 2>&1; do
		[ "$SECONDS" -lt "$limit" ] || fail "waited in vain for $1"
		sleep 0.1
	done
}

# get PATH prints the answer of the node's pages.
get() {
	php -n -r "exit(readfile('http://127.0.0.1:8080$1') === false ? 1 : 0);"
}

# configure_shop FILE APP MARKS changes the default configuration as a user would.
configure_shop() {
	marks=$3
	sed -i -e "s,^app = .*,app = \"$2\"," -e '/^# A first job/,$d' "$1"
	cat >>"$1" <<-TOML
		[[worker]]
		script = "queue-worker.php"
		processes = 1
		env = { MARKS = "$marks" }

		[[schedule]]
		name = "tick"
		every = "1s"
		overlap = "skip"
		queue = "default"
		payload = "scheduled"
	TOML
}

acked() { grep -qx "$1" "$marks/acked"; }

# main_job: a page pushes, a worker acks, and a schedule fires.
main_job() {
	local answer
	answer=$(get '/?job=from-a-page')
	[[ $answer == *'"ok":true'* ]] || fail "the page has not pushed: $answer"
	wait_for "the job of the page" acked from-a-page
	wait_for "the job of the schedule" acked scheduled
}
