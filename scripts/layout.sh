#!/usr/bin/env bash
# Fills an empty directory with the files of an installation, from what is built in bin/. It needs no compiler.
#
#   scripts/layout.sh DIRECTORY PREFIX      PREFIX is where the files will be used
#
# The programs find each other wherever they are. Only the units, pogod.toml and pogo.ini name PREFIX.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
umask 022

out=$1 prefix=$2

# put PATH writes its input there.
put() {
	mkdir -p "$(dirname "$out/$1")"
	cat >"$out/$1"
}

# with_prefix FILE prints a file that is written for /usr/local.
with_prefix() {
	local text
	text=$(<"$1")
	printf '%s\n' "${text//\/usr\/local/"$prefix"}"
}

# as_template turns the machine's unit into that of an instance, whose name systemd puts in place of %i.
as_template() {
	echo '# The unit of one application, after "pogod instance add". Change it with "systemctl edit pogod@NAME".'
	sed -E -e '1,/^\[Unit]/{/^#/d}' \
		-e 's/^Description=.*/& (%i)/' \
		-e 's/^(User|Group|StateDirectory|RuntimeDirectory)=pogod$/&-%i/' \
		-e 's,/etc/pogod/pogod\.toml,/etc/pogod/instances/%i.toml,' \
		-e 's,/etc/pogod/websocket,/etc/pogod/instances/%i-websocket,'
}

install -d "$out/bin" "$out/lib/pogod"
install bin/{pogod,pogod-host,pogod-php} "$out/lib/pogod"
install -m 644 bin/pogo.so "$out/lib/pogod"
ln -s ../lib/pogod/pogod "$out/bin/pogod"

with_prefix examples/systemd/pogod.service | put lib/systemd/system/pogod.service
with_prefix examples/systemd/pogod.service | as_template | put lib/systemd/system/pogod@.service
with_prefix packaging/pogod.toml | put share/pogod/pogod.toml
with_prefix packaging/pogo.ini | put share/pogod/pogo.ini
cp -R --no-preserve=mode packaging/welcome "$out/share/pogod"
version=$(bin/pogod version | awk 'NR == 1 { print $2 }')
scripts/composer-archives.sh "$version" "$out/share/pogod/composer" >/dev/null

zsh=site-functions
[[ $prefix != /usr || ! -e /etc/debian_version ]] || zsh=vendor-completions
bin/pogod completion bash | put share/bash-completion/completions/pogod
bin/pogod completion zsh | put "share/zsh/$zsh/_pogod"
bin/pogod completion fish | put share/fish/vendor_completions.d/pogod.fish

scripts/manual.sh "$out/share/doc/pogod"
install -D -m 644 -t "$out/share/man/man1" bin/share/man/*
gzip -9 --no-name "$out"/share/man/man1/*
{
	cat LICENSE
	printf '\nThe programs contain code of other projects. Their licences are in third-party-licenses.gz.\n'
} | put share/doc/pogod/copyright
gzip -9 --no-name <bin/share/third-party-licenses | put share/doc/pogod/third-party-licenses.gz
