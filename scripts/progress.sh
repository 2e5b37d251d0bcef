# shellcheck shell=bash
# What the scripts show to people, and where they keep what is dear to make. Sourced, not run.

# Standard output is for a script's answer; everything else goes to standard error.
say() { printf '%s\n' "$*" >&2; }
warn() { printf 'warning: %s\n' "$*" >&2; }
die() {
	printf 'error: %s\n' "$*" >&2
	exit 1
}

# cache_dir prints where finished builds are kept: outside the checkout, so that a fresh clone finds them.
cache_dir() {
	printf '%s\n' "${POGOD_CACHE:-${XDG_CACHE_HOME:-${HOME:?is not set; set POGOD_CACHE}/.cache}/pogod}"
}

# hold_lock FILE WHAT waits until no other process holds FILE, and holds it until this one ends.
hold_lock() {
	exec 9>"$1"
	if ! flock --nonblock 9; then
		say "Another process is at work on $2; waiting for it"
		flock 9
	fi
}

# Steps run beside each other, and every second of each is shown:
#
#   begin "PHP" install_php       starts the step and goes on
#   begin "pogod" go build .
#   await "PHP"                   waits for one, showing all that run
#   finish                        waits for the others
step_labels=() step_pids=() step_starts=() step_logs=()

begin() {
	local log
	log=$(mktemp)
	step_labels+=("$1") step_starts+=("$SECONDS") step_logs+=("$log")
	shift
	"$@" >"$log" 2>&1 </dev/null &
	step_pids+=($!)
	trap end_steps EXIT
}

# end_steps ends what still runs when the script does, by Ctrl-C for example. An apt-get that a step has started
# goes on: dpkg is not to be cut off.
end_steps() {
	[ ${#step_pids[@]} -eq 0 ] || kill "${step_pids[@]}" 2>/dev/null || true
	rm -f "${step_logs[@]}"
}

finish() { await ""; }

await() { # LABEL, or "" for all
	local shown=$SECONDS i line waiting
	while :; do
		line='' waiting=no
		for i in "${!step_pids[@]}"; do
			if ! kill -0 "${step_pids[i]}" 2>/dev/null; then
				end_of_step "$i"
				continue
			fi
			line+="  ${step_labels[i]} $((SECONDS - step_starts[i])) s"
			[[ "$1" != "" && "$1" != "${step_labels[i]}" ]] || waiting=yes
		done
		[ "$waiting" = yes ] || break
		if [ -t 2 ]; then
			printf '\r\033[K%s' "${line:0:${COLUMNS:-79}}" >&2
		elif [ $((SECONDS - shown)) -ge 10 ]; then
			say "  ...$line"
			shown=$SECONDS
		fi
		sleep 0.1
	done
	[ ! -t 2 ] || printf '\r\033[K' >&2
}

# end_of_step NUMBER says how long it took. When it has failed, it shows the last lines of the step and ends the script.
end_of_step() {
	local status=0 label=${step_labels[$1]} took=$((SECONDS - step_starts[$1]))
	wait "${step_pids[$1]}" || status=$?
	[ ! -t 2 ] || printf '\r\033[K' >&2
	if [ "$status" -ne 0 ]; then
		tail -n 40 "${step_logs[$1]}" >&2
		die "$label failed after $took s"
	fi
	say "$(printf '  %-34s %4d s' "$label" "$took")"
	rm -f "${step_logs[$1]}"
	unset "step_labels[$1]" "step_pids[$1]" "step_starts[$1]" "step_logs[$1]"
}
