# shellcheck shell=bash
# The frameworks' tests start PHP thousands of times. Sourced by their scripts.

# quick_php DIR CHANGING [EXTENSION...] makes PHP start faster from here on, by settings that it writes to DIR. PHP then
# leaves out the extensions that no test needs, and also those named. The command line compiles each file only once,
# unless its path begins with CHANGING.
quick_php() {
	local dir=$1 changing=$2 unused
	unused=$(printf '%s|' "${@:3}" calendar exif ffi ftp gd gettext mysqli pgsql readline shmop 'sysv.*')xsl
	mkdir -p "$dir/conf.d" "$dir/compiled"

	pogod php -r 'echo php_ini_scanned_files();' | tr -d , | xargs -r grep -hv '^;' |
		sed -E "/^extension *= *($unused)(\.so)?$/d" >"$dir/conf.d/all.ini"

	# The optimizer would store what function_exists() says, but PHP runs with and without pogo.so.
	echo "$changing" >"$dir/changing"
	pogod php -r 'echo php_ini_loaded_file();' | xargs -r grep -hv '^;' >"$dir/php-cli.ini"
	cat >>"$dir/php-cli.ini" <<-INI
		opcache.enable_cli = 1
		opcache.file_cache = "$dir/compiled"
		opcache.file_cache_only = 1
		opcache.blacklist_filename = "$dir/changing"
		opcache.optimization_level = 0
	INI

	quick_hosts "$dir"
	export PHPRC=$dir PHP_INI_SCAN_DIR=$dir/conf.d
	export USE_ZEND_ALLOC_HUGE_PAGES=1 # a short process then has far fewer page faults
}

# quick_hosts DIR lets the PHP hosts of all nodes share what they compile, behind their usual opcache.
quick_hosts() {
	local usual
	usual=$(pogod php -r 'echo dirname((string) php_ini_loaded_file(), 2);')/embed/php.ini
	[ -f "$usual" ] || return 0

	mkdir "$1/hosts"
	{ grep -v '^;' "$usual" && echo "opcache.file_cache = \"$1/hosts\""; } >"$1/php.ini"
}
