# shellcheck shell=bash
# What the set-up scripts ask of a Debian or Ubuntu machine. Sourced after progress.sh, not run.
#
#   need PURPOSE PKG...    installs the packages that are missing, and only those
#   private_root DIR ...   an apt of our own, that leaves the machine's lists alone
#   private_apt DIR ...    apt-get or apt-cache in that root

# os_field NAME prints one field of /etc/os-release (ID, VERSION_CODENAME, ...).
os_field() {
	# shellcheck source=/dev/null
	(. /etc/os-release 2>/dev/null && printf '%s\n' "${!1:-}") || true
}

# missing PKG... prints those that are not installed.
missing() {
	comm -13 <(dpkg-query -W -f '${Package} ${db:Status-Status}\n' "$@" 2>/dev/null |
		sed -n 's/ installed$//p' | sort -u) \
		<(printf '%s\n' "$@" | sort -u)
}

# as_root runs a command as root, through sudo where we are somebody else.
as_root() {
	if [ "$(id -u)" -eq 0 ]; then
		env "$@"
	else
		sudo env "$@"
	fi
}

# update_lists fetches the machine's package lists. A source that fails is no reason to stop: others may have what
# is needed.
update_lists() {
	as_root apt-get update --quiet || true
}

# ask_for_root has sudo ask for its password now, and not in the middle of something. It fails for a user who cannot
# become root.
ask_for_root() {
	[ "$(id -u)" -ne 0 ] || return 0
	command -v sudo >/dev/null && { sudo -n true 2>/dev/null || sudo -v; }
}

# root_to_install PURPOSE PKG... ends the script, with the command for root, if this user cannot install packages.
root_to_install() {
	ask_for_root || die "$1 needs packages that only root can install. As root:
  apt-get update && apt-get install --no-install-recommends ${*:2}"
}

# need PURPOSE PKG... installs what is missing of the packages.
need() {
	local purpose=$1 packages
	shift
	[ $# -gt 0 ] || return 0
	command -v dpkg-query >/dev/null ||
		die "$purpose needs these packages, and this machine has no apt to install them: $*"
	mapfile -t packages < <(missing "$@")
	[ ${#packages[@]} -gt 0 ] || return 0

	root_to_install "$purpose" "${packages[@]}"
	say "Installing ${packages[*]}"
	begin "packages for $purpose" install_packages "${packages[@]}"
	finish
}

# offered PKG succeeds if apt has the package. It fetches the machine's lists only if they do not have it.
offered() {
	command -v apt-cache >/dev/null || return 1
	has_candidate "$1" || { ask_for_root && update_lists >/dev/null && has_candidate "$1"; }
}

has_candidate() {
	[[ $(LC_ALL=C apt-cache policy "$1") =~ Candidate:\ [0-9] ]]
}

# install_packages PKG... fetches the machine's package lists only when apt does not know a package or cannot
# download it.
install_packages() {
	local install=(DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 apt-get install --yes --quiet
		--no-install-recommends -o DPkg::Lock::Timeout=600 "$@")
	as_root "${install[@]}" || { update_lists && as_root "${install[@]}"; }
}

# lacks_certificates succeeds where those of the authorities are to be installed: no Go module can be downloaded.
lacks_certificates() {
	command -v dpkg-query >/dev/null && [ ! -e /etc/ssl/certs/ca-certificates.crt ]
}

need_certificates() {
	! lacks_certificates || need "downloads" ca-certificates
}

# archives prints "URI SUITE" for each repository in the machine's own sources, whatever format they are written in:
# apt itself lists them.
archives() {
	apt-get update --print-uris 2>/dev/null |
		sed -nE "s,^'(.*)/dists/([^']+)/(In)?Release'.*,\1 \2,p" | awk '!seen[$0]++'
}

# main_archive prints the URI of the distribution's own archive. A third party's repository may use the same suite
# names, so the best is one that serves CODENAME-updates too, then one named .../debian or .../ubuntu.
main_archive() {
	archives | awk -v codename="$(os_field VERSION_CODENAME)" '
		$2 == codename || $2 ~ /^(stable|oldstable|testing|unstable|sid)$/ { uri[++n] = $1 }
		$2 ~ /-updates$/ { updates[$1] = 1 }
		END {
			for (i = n; i >= 1; i--) {
				score = 2 * (uri[i] in updates) + (uri[i] ~ /\/(debian|ubuntu)$/)
				if (score >= best) { best = score; answer = uri[i] }
			}
			if (n) print answer
		}'
}

# security_archive prints the URI that serves security updates, or nothing.
security_archive() {
	archives | awk '$2 ~ /(-security|\/updates)$/ { print $1; exit }'
}

keyring() {
	local file
	for file in /usr/share/keyrings/"$(os_field ID)"-archive-keyring.{gpg,pgp}; do
		if [ -r "$file" ]; then
			printf '%s\n' "$file"
			return
		fi
	done
	die "the archive's keyring is missing: install the package $(os_field ID)-archive-keyring"
}

# private_root DIR "URI SUITE"... makes an apt root in DIR and fetches its lists. apt checks the archive's
# signatures as it always does.
private_root() {
	local dir=$1 key repository components=main
	shift
	key=$(keyring)
	[ "$(os_field ID)" != ubuntu ] || components+=" universe"
	mkdir -p "$dir/lists/partial" "$dir/cache/archives/partial"
	for repository in "$@"; do
		printf 'deb [signed-by=%s] %s %s\n' "$key" "$repository" "$components"
	done >"$dir/sources.list"
	private_apt "$dir" apt-get update --quiet
}

private_apt() {
	local dir=$1 tool=$2 options
	shift 2
	options=(-o "Dir::Etc::sourcelist=$dir/sources.list" -o Dir::Etc::sourceparts=-
		-o "Dir::State::lists=$dir/lists" -o "Dir::Cache=$dir/cache")
	# The downloads go to a directory of ours, which apt's own user may not enter.
	[ "$(id -u)" -ne 0 ] || options+=(-o APT::Sandbox::User=root)
	"$tool" "${options[@]}" "$@" </dev/null
}
