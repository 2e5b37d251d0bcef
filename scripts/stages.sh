#!/usr/bin/env bash
# Runs make targets one after the other, stops at the first that fails, and says at the end how long each took:
#
#   scripts/stages.sh setup lint build
#   scripts/stages.sh +lint test lint     lint begins at its plus sign, on processor time that nothing else wants
#
# What such a stage prints, and whether it fails, is shown at its second place. It has only the seconds that were waited
# for it there. One stage at a time can begin early.
#
# A target that has been a stage is not made again for a later stage that needs it.
set -euo pipefail

names=()
seconds=()
made=() # options of make
result=passed
early_stage='' early_pid='' early_log=''

report() {
	local i total=0
	printf '\n%-18s %8s\n' stage seconds
	for i in "${!names[@]}"; do
		printf '%-18s %8d\n' "${names[i]}" "${seconds[i]}"
		total=$((total + seconds[i]))
	done
	printf '%-18s %8d  %s\n' total "$total" "$result"
}

# begin_early STAGE starts it in a session of its own, so that all its processes can be ended. Linux may share the
# processor among sessions before it looks at priorities (autogroup in sched(7)), so the session gets a low one too.
begin_early() {
	early_stage=$1
	early_log=$(mktemp)
	setsid bash -c '{ echo 19 >/proc/self/autogroup; } 2>/dev/null; exec chrt --idle 0 "$@"' - \
		"${MAKE:-make}" --no-print-directory "$1" >"$early_log" 2>&1 </dev/null &
	early_pid=$!
	trap end_early EXIT
}

await_early() {
	local status=0
	wait "$early_pid" || status=$?
	early_stage=''
	cat "$early_log"
	rm -f "$early_log"
	return "$status"
}

end_early() {
	[ -n "$early_stage" ] || return 0
	kill -- "$early_pid" "-$early_pid" 2>/dev/null || true # at first there is no group yet
	rm -f "$early_log"
}

for stage in "$@"; do
	if [[ $stage == +* ]]; then
		begin_early "${stage#+}"
		continue
	fi

	printf '\n== %s\n' "$stage"
	start=$SECONDS
	status=0
	if [ "$stage" = "$early_stage" ]; then
		await_early || status=$?
	else
		"${MAKE:-make}" --no-print-directory "${made[@]}" "$stage" || status=$?
	fi

	names+=("$stage")
	made+=("--assume-old=$stage")
	seconds+=($((SECONDS - start)))
	if [ "$status" -ne 0 ]; then
		result="FAILED in $stage"
		report
		exit "$status"
	fi
done
if [ -n "$early_stage" ]; then
	result="FAILED: $early_stage has no second place"
	report
	exit 2
fi
report
