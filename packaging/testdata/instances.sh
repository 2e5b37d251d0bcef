# shellcheck shell=bash
# Two applications beside the machine's, by the commands in docs/several-applications.md. Sourced by lifecycle.sh.

# guide PAGE NUMBER... runs those blocks of a page's commands, in one shell.
guide() {
	local commands
	commands=$(awk -v wanted=" ${*:2} " '/^```$/ { on = 0 } on; /^```sh$/ { n++; on = index(wanted, " " n " ") }' \
		"/srv/test/$1.md")
	[ -n "$commands" ] || fail "$1.md has no block ${*:2}"
	bash -euc "sudo() { \"\$@\"; }; $commands"
}

# deploy NAME makes an application with one release. Its pogod.toml names the machine's node.
deploy() {
	local release=/srv/$1/releases/1
	mkdir -p "/srv/$1/releases"
	cp -R /srv/test/shop "$release"
	cp /usr/share/pogod/pogod.toml "$release"
	ln -s releases/1 "/srv/$1/current"
	tar --extract --file /usr/share/pogod/composer/pogod-pogod-*.tar.gz --directory "$release"
	install -d -m 777 "/srv/$1/marks"
	mkdir "/etc/systemd/system/pogod@$1.service.d"
	printf '[Service]\nEnvironment=MARKS=/srv/%s/marks\n' "$1" >"/etc/systemd/system/pogod@$1.service.d/marks.conf"
}

# as USER DIRECTORY COMMAND... prints what a command says, in an environment as bare as cron's.
as() { runuser -u "$1" -- env -i -C "$2" PATH=/usr/bin:/bin "${@:3}" 2>&1 || true; }

# from_fpm APPLICATION JOB asks php-fpm for the page that pushes.
from_fpm() {
	env -i REQUEST_METHOD=GET "SCRIPT_FILENAME=/srv/$1/current/public/index.php" "QUERY_STRING=job=$2" \
		cgi-fcgi -bind -connect /run/php/php-fpm.sock
}

# says TEXT COMMAND... expects that text from a command.
says() {
	local answer
	answer=$("${@:2}" 2>&1) || true
	[[ $answer == *"$1"* ]] || fail "${*:2} does not say \"$1\", but: $answer"
}

# push_everyhow APPLICATION OTHER pushes jobs whose payloads begin with the application's name.
push_everyhow() {
	local app=$1 release=/srv/$1/current other=/srv/$2/current ok='"ok":true' port
	local script=$release/push.php
	port=$(sed -n '/^\[web\]/,/^$/s/^listen = ".*:\(.*\)"/\1/p' "/etc/pogod/instances/$app.toml")

	says "$ok" php -n -r "readfile('http://127.0.0.1:$port/?job=$app-page');"
	says "$ok" from_fpm "$app" "$app-fpm"
	says "$ok" as deploy "$release" php push.php "$app-deploy"
	says "$ok" as deploy "$release" pogod php push.php "$app-pogod-php"
	says "$ok" as deploy / php "$script" "$app-cron"
	says "$ok" as deploy "$other" php "$script" "$app-astray"
	says "$ok" as deploy "$other" php -n "$script" "$app-client"
	says "$ok" as deploy / php -n -d "open_basedir=/srv/$app:/etc/pogod/instances" "$script" "$app-confined"
	says "$ok" as root "$other" php "$script" "$app-root"
	says "$ok" as "pogod-$app" / php /srv/test/shop/push.php "$app-user"
	as deploy "$release" pogod queue push default "$app-command" >/dev/null
	as root "$release" pogod queue push default "$app-sudo" >/dev/null
	as "pogod-$app" / pogod queue push default "$app-user-command" >/dev/null
}

# has_only_own_jobs APPLICATION waits for all jobs of push_everyhow.
has_only_own_jobs() {
	local marks=/srv/$1/marks how
	for how in page fpm deploy pogod-php cron astray client confined root user command sudo user-command; do
		wait_for "the job $1-$how" acked "$1-$how"
	done
	! grep -v -e "^$1-" -e '^first$' "$marks/started" || fail "$1 has run the job of another"
}

two_applications() {
	local file=/etc/pogod/instances/staging.toml group
	deploy shop
	deploy staging
	systemctl daemon-reload
	guide several-applications 1 2 &>>/srv/apt.log
	marks=/srv/shop/marks wait_for "the job of the guide" acked first
	printf '[[worker]]\nscript = "queue-worker.php"\nprocesses = 1\n' >>$file
	systemctl reload pogod@staging
	wait_for "the worker of staging" sh -c 'cd /srv/staging && pogod php status | grep queue-worker'

	# One pool serves all three applications.
	for group in pogod pogod-shop pogod-staging; do adduser --quiet www-data "$group"; done
	systemctl restart "php$(phpquery -V)-fpm"

	push_everyhow shop staging
	push_everyhow staging shop
	has_only_own_jobs shop
	has_only_own_jobs staging
	says '"ok":true' as deploy / php /srv/test/shop/push.php of-the-machine
	wait_for "the job of the machine's application" acked of-the-machine
	passed "two instances beside the machine's node: each of 27 jobs has reached its own node"

	has_backup /var/backups/pogod-shop --config /etc/pogod/instances/shop.toml
	passed "an instance makes its own backups"
}

kept_apart() {
	local release=/srv/staging/current file=/etc/pogod/instances/staging.toml path
	says "Permission denied" as pogod-shop / php $release/push.php staging-lost
	says "may not use" as pogod-shop $release pogod queue push default staging-lost
	says "/var/lib/pogod-shop" as pogod-shop / pogod doctor
	says "only root" as deploy / pogod instance add other /srv/marks
	says "answers 403" as pogod-shop / pogod queue push default staging-lost --admin 127.0.0.1:8102
	for path in $file /var/{lib,backups}/pogod-staging/none; do
		says "Permission denied" as pogod-shop / cat "$path"
	done

	says "has its own node" as deploy $release POGOD_SOCKET=/run/pogod/pogod.sock php push.php staging-lost
	says "has its own node" as deploy $release POGOD_SOCKET=/run/pogod/pogod.sock php -n push.php staging-lost
	says "/srv/staging/.pogod" as deploy $release php -n -d open_basedir=/srv/staging push.php staging-lost
	cp -a /srv/shop /srv/copy
	says "no node is reachable at /srv/copy/.pogod" as deploy /srv/copy/current php push.php shop-lost

	systemctl stop pogod@staging
	rm -r /run/pogod-staging # as before its first start
	says "systemctl start pogod@staging" as deploy $release php push.php staging-lost
	says "systemctl start pogod@staging" from_fpm staging staging-lost
	says "systemctl start pogod@staging" as root $release pogod queue push default staging-lost
	says "no node is reachable at /run/pogod-staging" as deploy $release php -n push.php staging-lost
	says "default ports" as pogod-staging / POGOD_WEB_LISTEN=127.0.0.1:8080 pogod serve --config $file

	! grep -e ^shop- -e ^staging- "$marks/started" || fail "the machine's node has run the job of an instance"
	! grep lost /srv/{shop,staging}/marks/started || fail "a refused job has run"
	passed "another's user, a wrong setting, a copy and a stopped instance each get an error"
}

# runs_as_www_data UNIT checks that a node has what a worker of that user has under supervisord.
runs_as_www_data() {
	local node
	node=/proc/$(unit MainPID "$1")
	says "www-data www-data" stat -c '%U %G' "$node"
	says HOME=/var/www tr '\0' ' ' <"$node/environ"
	grep -q "^Groups:.*\b$(getent group mail | cut -d : -f 3)\b" "$node/status" || fail "$1 lacks a group of its user"
	grep -q '^NoNewPrivs:.0' "$node/status" || fail "$1 cannot run sendmail"
	[ "$node/root/tmp" -ef /tmp ] || fail "$1 has its own /tmp"
}

given_user() {
	local release=/srv/blog/current marks=/srv/blog/marks ok='"ok":true' how
	local add=(pogod instance add blog /srv/blog --start --user)
	deploy blog
	configure_shop $release/pogod.toml . $marks
	adduser --quiet www-data mail

	says "must name a user" "${add[@]}" www-date
	chmod 600 $release/pogod.toml
	says "www-data cannot read" "${add[@]}" www-data
	chmod 644 $release/pogod.toml
	! getent group pogod-blog || fail "a refused command has made a group"
	[ ! -e /var/lib/pogod-blog ] || fail "a refused command has made a directory"

	says "pogod@blog is running" "${add[@]}" www-data
	systemctl --quiet is-enabled pogod@blog || fail "the instance would not start at boot"
	runs_as_www_data pogod@blog
	says "$ok" from_fpm blog fpm
	says "$ok" as www-data $release php push.php shell
	says "usermod -aG pogod-blog deploy" as deploy $release php push.php lost
	adduser --quiet deploy pogod-blog
	says "$ok" as deploy $release php push.php member
	as deploy $release pogod queue push default command >/dev/null
	for how in fpm shell member command; do wait_for "the job $how" acked $how; done

	says "sudo -u www-data pogod" as deploy $release pogod config reload
	says "sudo -u www-data pogod doctor" as root $release pogod doctor
	says /var/lib/pogod-blog as www-data $release pogod doctor
	for how in root www-data; do
		echo "[queue.$how]" >>$release/pogod.toml
		says "[queue.$how]" as $how $release pogod config reload
	done
	passed "an instance runs as php-fpm's user, with the application's own pogod.toml"
}

broken_release() {
	local release=/srv/blog/current
	echo '<<<' >$release/pogod.toml
	says "$release/pogod.toml:1:1" as root $release pogod config reload
	says www-data as root $release pogod queue ls
	has_backup /var/backups/pogod-blog --config /etc/pogod/instances/blog.toml

	deploy wiki
	printf '[notices]\nsecret_file = "forgotten.key"\n' >/srv/wiki/current/pogod.toml
	says /srv/wiki/current/forgotten.key pogod instance add wiki /srv/wiki --user www-data --start
	remove_instance wiki
	remove_instance blog
	passed "a broken pogod.toml stops neither commands nor backups, and a failed start says why"
}

changed_user() {
	guide deployments 2 3 &>>/srv/apt.log
	runs_as_www_data pogod@shop
	chown -R www-data /srv/shop/marks
	says '"ok":true' as deploy /srv/shop/current php push.php shop-changed
	marks=/srv/shop/marks wait_for "a job of the new user" acked shop-changed
	says reloaded as www-data /srv/shop pogod config reload
	passed "an instance changes its user, by the guide"
}

changed_user_of_machine() {
	apt install /srv/test/pogod.deb
	guide deployments 1 3 &>>/srv/apt.log
	apt install /srv/test/next.deb
	runs_as_www_data pogod
	says '"ok":true' push_as deploy changed
	says reloaded as www-data / pogod config reload
	says "sudo -u www-data pogod doctor" as deploy / pogod doctor
	rm /var/backups/pogod/*.backup
	has_backup /var/backups/pogod
	passed "the machine's node changes its user, by the guide, and keeps it in an upgrade"
}

remove_instance() {
	systemctl --quiet disable --now "pogod@$1"
	rm -r "/etc/pogod/instances/$1".{toml,app} "/etc/systemd/system/pogod@$1.service.d"
}

remove_instances() {
	guide several-applications 3 &>>/srv/apt.log
	remove_instance shop
}
