<?php

declare(strict_types=1);

namespace Pogod\Tests\Support;

use Pogod\Tests\Directory;
use Pogod\Tests\Server;

/**
 * Deploys an application as releases/N behind a link. No variable says where the node's data or its socket is. The node
 * starts as under a service manager, in the link's target, and outlives the release that it has started in.
 */
final class ThreeReleases
{
    private readonly Directory $machine;
    private readonly Server $server;

    /** @param list<string> $shared the directories that all releases link to */
    public function __construct(private readonly Directory $application, private readonly array $shared)
    {
        $this->machine = new Directory();
        $this->server = new Server($this->machine, data: '');
        $this->machine->run('mkdir releases shared');
        foreach ($shared as $name) {
            $this->machine->run('mv ' . escapeshellarg("$application->dir/$name") . ' shared');
        }
    }

    /**
     * Pushes a delayed job in each of two releases, without and with the extension, and runs both in the third.
     *
     * @param string $push a script that pushes it
     * @param string $log  a file, from a release, to which each job adds a line
     *
     * @return list<string> those lines
     */
    public function run(string $push, string $log): array
    {
        $this->deploy(1);
        $this->server->start('-C current pogod serve');
        $this->inRelease(PlainPhp::command() . " $push");

        $this->deploy(2);
        $this->inRelease('pogod php reload && rm -r ../1 && pogod config reload');
        $this->inRelease("cd public && pogod php ../$push"); // no pogod.toml is here, so the extension must look

        $this->server->kill();
        $this->deploy(3);
        $this->machine->run('rm -r releases/2');
        $this->server->start('-C current pogod serve');
        $this->inRelease('pogod queue run default --all --yes && pogod queue drain default');

        return explode("\n", trim($this->machine->read("current/$log")));
    }

    public function has(string $path): bool
    {
        return file_exists("{$this->machine->dir}/$path");
    }

    private function deploy(int $release): void
    {
        $this->machine->run('cp -a ' . escapeshellarg($this->application->dir) . " releases/$release");
        foreach ($this->shared as $name) {
            $this->machine->run("ln -s ../../shared/$name releases/$release");
        }
        $this->machine->run("ln -s releases/$release next && mv -T next current");
    }

    private function inRelease(string $command): void
    {
        $this->server->run("cd -P current && $command");
    }
}
