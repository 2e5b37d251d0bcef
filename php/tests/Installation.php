<?php

declare(strict_types=1);

namespace Pogod\Tests;

/** What `pogod composer-package` needs of an installation, with the PHP of this checkout. */
final class Installation
{
    public readonly Directory $files;

    public function __construct(string $version = '1.2.0')
    {
        $this->files = new Directory();
        $root = escapeshellarg(dirname(__DIR__, 2));
        $this->files->run("mkdir -p lib/pogod && { ln $root/bin/pogod lib/pogod || cp $root/bin/pogod lib/pogod; }");
        $this->files->run("$root/scripts/composer-archives.sh '$version' share/pogod/composer");
    }

    /** Lets a command of a guide take the package from here. */
    public function complete(string $command): string
    {
        return str_replace('pogod composer-package', "{$this->files->dir}/lib/pogod/pogod composer-package", $command);
    }
}
