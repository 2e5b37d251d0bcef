#!/usr/bin/env bash
# Installs, uses, upgrades and removes the package. scripts/test-package.sh runs it in the system that it has booted.
set -euo pipefail
# shellcheck source=packaging/testdata/shop.sh
. /srv/test/shop.sh
# shellcheck source=packaging/testdata/instances.sh
. /srv/test/instances.sh
cd /

config=/etc/pogod/pogod.toml
downloads=$1

passed() { printf '  ok: %s\n' "$*"; }
apt() { DEBIAN_FRONTEND=noninteractive apt-get --yes "$@" >>/srv/apt.log 2>&1 </dev/null; }
unit() { systemctl show --value --property "$1" "${2:-pogod}"; }
logged() { journalctl --unit pogod | grep "$1" >/dev/null; }
is_stopping() { [ "$(unit ActiveState)" = deactivating ]; }
push_as() { runuser -u "$1" -- php -r "echo pogo_queue_push('default', '$2');" 2>&1 || true; }

show_logs() {
	tail -n 30 /srv/apt.log
	journalctl --no-pager --unit pogod --unit 'pogod@*' --lines 30
}

first_job() {
	local start=$SECONDS
	apt install /srv/test/pogod.deb
	pogod queue push hello world >/dev/null
	wait_for "the first job" logged 'hello, world'
	first_job_took=$((SECONDS - start + downloads))
	passed "the first job was done after $first_job_took s, of which $downloads s were downloads"

	! command -v go cc apache2 || fail "the package has brought a compiler or a web server"
	[[ $(get /) == "pogod is running"* ]] || fail "there is no first page"
	[ "$(stat -c %U "/proc/$(unit MainPID)")" = pogod ] || fail "the node does not run as pogod"
	[ "$(stat -c '%U %G %a' /var/lib/pogod $config | xargs)" = "pogod pogod 700 root pogod 640" ] ||
		fail "others can read the data or the configuration"
	systemctl --quiet is-enabled pogod || fail "the node would not start at boot"
}

has_file() { compgen -G "$1/pogod-*.backup" >/dev/null; }

# has_backup DIRECTORY FLAG... runs a node's schedule, and waits for its file.
has_backup() {
	! has_file "$1" || fail "$1 has a backup before the first run"
	pogod cron run backup "${@:2}" >/dev/null
	wait_for "a backup in $1" has_file "$1"
}

first_backup() {
	has_backup /var/backups/pogod
	passed "a first installation has a schedule that makes backups"
}

own_application() {
	local node
	install -d -o pogod /srv/marks
	configure_shop $config /srv/test/shop /srv/marks
	systemctl restart pogod
	main_job
	passed "a page pushes, a worker acks, a schedule fires"

	node=$(unit MainPID)
	printf '\n[queue.mail]\n' >>$config
	systemctl reload pogod
	wait_for "the queue of the new configuration" pogod queue push mail kept
	[ "$(unit MainPID)" = "$node" ] || fail "the reload has restarted the node"
	passed "reload"
}

other_users() {
	local answer
	useradd deploy
	answer=$(push_as deploy refused)
	[[ $answer != *'"ok":true'* ]] || fail "a user outside the group has pushed"

	adduser --quiet deploy pogod
	answer=$(push_as deploy deployed)
	[[ $answer == '{"ok":true'* ]] || fail "a member of the group cannot push: $answer"
	wait_for "the job of the deploy user" acked deployed
	passed "plain php pushes for a member of the group, and for nobody else"

	apt install php-fpm libfcgi-bin
	"php-fpm$(phpquery -V)" -m | grep -x pogo >/dev/null || fail "a php-fpm that is installed later lacks pogo.so"
	passed "php-fpm has pogo.so"
}

# upgrade has one job running and twenty waiting behind it. The first is let go when the node has begun to stop.
upgrade() {
	local node instance before apt n
	node=$(unit MainPID) instance=$(unit MainPID pogod@shop) before=$(<$config)
	pogod queue push default held >/dev/null
	wait_for "the job that runs during the upgrade" grep -qx held "$marks/started"
	for n in {1..20}; do pogod queue push default "waiting-$n" >/dev/null; done

	apt install /srv/test/next.deb &
	apt=$!
	wait_for "the restart" is_stopping
	touch "$marks/go"
	wait "$apt"

	for n in held waiting-{1..20}; do
		wait_for "the job $n" acked "$n"
		[ "$(grep -cx "$n" "$marks/started")" -eq 1 ] || fail "the job $n has run twice"
	done
	[[ $(unit ActiveState) == active && $(unit MainPID) != "$node" ]] || fail "the node was not restarted"
	[[ $(<$config) == "$before" && $(stat -c '%G %a' $config) == "pogod 640" ]] || fail "the configuration has changed"
	passed "upgrade: the running job and 20 waiting ones were each done once"

	[[ $(unit ActiveState pogod@shop) == active && $(unit MainPID pogod@shop) != "$instance" ]] ||
		fail "the running instance was not restarted"
	! systemctl --quiet is-active pogod@staging || fail "the stopped instance was started"
	passed "upgrade: the running instance was restarted, and the stopped one was left alone"
}

removal() {
	local answer
	apt remove pogod
	! systemctl --quiet is-active pogod || fail "the node outlives its package"
	! systemctl --quiet is-active pogod@shop || fail "an instance outlives its package"
	answer=$(php -r 'var_export(extension_loaded("pogo"));' 2>&1)
	[ "$answer" = false ] || fail "after the removal php says: $answer"

	apt install /srv/test/next.deb
	[[ $(push_as deploy again) == '{"ok":true'* ]] || fail "the package does not work when it is installed again"
	wait_for "a job with the configuration that was kept" acked again
	passed "removal, and a new installation"

	remove_instances
	apt purge pogod
	has_file /var/backups/pogod || fail "the purge has deleted the backups"
	[ -z "$(find /etc -name 'pogod*' -o -name '*pogo.ini')" ] || fail "the purge has left files in /etc"
	apt install /srv/test/pogod.deb
	printf '\n[queue.mail]\n' >>$config
	systemctl restart pogod
	[[ $(pogod queue peek mail) == *kept* ]] || fail "the purge has lost a job"
	has_schedule || fail "an installation after a purge has no schedule for backups"
	passed "a purge keeps the jobs and the backups"
}

has_schedule() { [[ $(pogod cron ls) == *backup* ]]; }

# A question of dpkg would fail apt, which has no input here.
former_configuration() {
	local before next
	apt purge pogod
	rm -r /var/lib/pogod
	apt install /srv/test/former.deb
	before=$(<$config)
	for next in pogod next; do
		apt install "/srv/test/$next.deb"
		[ "$(<$config)" = "$before" ] || fail "the upgrade has changed an unedited configuration"
		pogod queue push hello world >/dev/null
		! has_schedule || fail "the upgrade has begun to make backups"
	done

	apt purge pogod
	[ ! -e /etc/pogod ] || fail "the purge has left the former configuration"
	passed "an upgrade adds no schedule to the unedited file of a former package"
}

trap '[ $? -eq 0 ] || show_logs' EXIT
systemctl is-system-running --wait >/dev/null || true # a unit that fails in a container is not ours
first_job
first_backup
own_application
other_users
two_applications
kept_apart
given_user
broken_release
changed_user
upgrade
removal
former_configuration
changed_user_of_machine
[ "$first_job_took" -le 60 ] || fail "the first job took more than a minute"
