#!/usr/bin/env bash
# Prints a directory that has a framework of a Debian suite, and unpacks it there at the first call:
#
#   scripts/framework.sh laravel          Debian 13: Laravel 10, with PHPUnit and Composer
#   scripts/framework.sh laravel sid      the newest, with the polyfills that it needs on PHP 8.2
#   scripts/framework.sh symfony          Debian 13: Symfony 6.4
#   scripts/framework.sh symfony forky    Debian 14: Symfony 7.4
#   scripts/framework.sh symfony experimental   the newest, which wants PHP 8.4
#   scripts/framework.sh dbal bookworm    Debian 12: Doctrine DBAL 3
#
# They are plain PHP, so they run with the PHP of another suite. Nothing is installed on the machine.
# sid and experimental change daily, so each day has a directory of its own. A running test keeps the one that it has.
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=scripts/progress.sh
. "$here/progress.sh"
# shellcheck source=scripts/apt.sh
. "$here/apt.sh"

framework=${1:-} suite=${2:-trixie}
case $framework in
laravel)
	wanted=(php-laravel-framework php-guzzlehttp-guzzle)
	if [ "$suite" = trixie ]; then
		wanted+=(phpunit composer) # a later PHPUnit does not run on PHP 8.2
	else
		wanted+=(php-symfony-polyfill-php{83,84})
	fi
	;;
symfony)
	wanted=(php-symfony-{framework-bundle,security-bundle,runtime,console,dotenv,yaml,process,expression-language}
		php-symfony-{messenger,doctrine-messenger,redis-messenger,scheduler,lock,rate-limiter,mailer,validator}
		php-symfony-{serializer,property-access,property-info} php-dragonmantank-cron-expression
		php-symfony-{doctrine-bridge,notifier} php-doctrine-orm)
	[ "$suite" = trixie ] || wanted+=(php-symfony-polyfill-php{83,84}) # Debian's own PHP does not need them
	[ "$suite" != experimental ] || wanted+=(php-symfony-polyfill-php85)
	;;
dbal) wanted=(php-doctrine-dbal) ;;
*) die "name a framework: laravel, symfony or dbal" ;;
esac
list=$(cksum <<<"${wanted[*]}") # another list gets another directory
dir=$(cache_dir)/$framework-$suite-${list%% *}
[[ ! $suite =~ ^(sid|experimental)$ ]] || dir+=-day-$(date -u +%F)

unpack() {
	local work=$dir.new packages deb bare=(-o Dir::State::status=/dev/null)
	rm -rf "$work"
	if [ "$suite" = experimental ]; then # it has only what is newer than in sid
		private_root "$work" "$(main_archive) "{sid,experimental}
		printf 'Package: php-symfony-*\nPin: release a=experimental\nPin-Priority: 600\n' >"$work/preferences"
		bare+=(-o "Dir::Etc::preferences=$work/preferences")
	else
		private_root "$work" "$(main_archive) $suite"
	fi

	# Of all that a bare system would install, the libraries in PHP.
	mapfile -t packages < <(
		private_apt "$work" apt-get "${bare[@]}" install --simulate --no-install-recommends "${wanted[@]}" |
			awk '$1 == "Inst" && $2 ~ /^(php|composer|jsonlint)/ && /\[all\]/ { print $2 }'
	)
	(cd "$work" && private_apt "$work" apt-get "${bare[@]}" download --quiet "${packages[@]}")

	for deb in "$work"/*.deb; do
		dpkg-deb --extract "$deb" "$work/root"
	done
	mkdir -p "$work/root/usr/bin"

	# Debian's autoloaders name each other by the path at which they would be installed.
	{ grep -rlZF /usr/share/php "$work"/root/usr/{bin,share/php} || true; } |
		xargs -0r sed -i "s|/usr/share/php|$dir/share/php|g"
	# From version 11 on Laravel has default settings, and looks for them where Debian has not put them.
	[ "$framework" != laravel ] || ln -s php/Illuminate/config "$work/root/usr/share/config"
	# From Debian 14 on this library of Doctrine's ORM has constants with types, which PHP 8.2 cannot parse.
	find "$work/root" -path '*/Doctrine/Instantiator/Instantiator.php' -exec sed -i 's/ const string / const /' {} +

	touch "$work/root/usr" # for remove_old_days: it has the time of a package
	mv "$work/root/usr" "$dir"
	rm -rf "$work"
}

# A directory is handed out only on its own day, so after three days no test uses it.
remove_old_days() {
	find "$(cache_dir)/" -maxdepth 1 -name "$framework-$suite-*-day-*" -mtime +2 -exec rm -rf {} +
}

mkdir -p "$(cache_dir)"
hold_lock "$dir.lock" "${framework^}"
if [ ! -d "$dir" ]; then
	[ "$(os_field ID)" = debian ] || die "the tests take ${framework^} from Debian's archive, and this machine is no Debian"
	begin "${framework^} of $suite" unpack
	finish
	remove_old_days
fi
printf '%s\n' "$dir"
