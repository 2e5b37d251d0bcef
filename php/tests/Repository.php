<?php

declare(strict_types=1);

namespace Pogod\Tests;

/** A git repository with what Composer needs of this checkout, committed or not. */
final class Repository
{
    public readonly Directory $files;

    public function __construct()
    {
        $this->files = new Directory();
        $root = escapeshellarg(dirname(__DIR__, 2));
        $this->files->run("cp -r $root/composer.json $root/LICENSE $root/php . "
            . '&& git init -qb main && git add . && git -c user.name=t -c user.email=t@localhost commit -qm pogod');
    }

    public function url(): string
    {
        return "file://{$this->files->dir}/.git";
    }

    public function delete(): void
    {
        $this->files->run('rm -rf "$PWD"');
    }
}
