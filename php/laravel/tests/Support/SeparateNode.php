<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Pogod\Tests\Server;
use Symfony\Component\Process\Process;

/**
 * A node as on a machine of its own: it has its own copy of the application, with its storage and its file cache.
 * Its two workers take the queue of its name. The nodes of a cluster share only the ledger.
 */
final class SeparateNode
{
    public readonly Project $project;
    public readonly Server $server;

    private function __construct(public readonly string $name, Project $original)
    {
        $this->project = new Project();
        $this->project->run('cp -a ' . escapeshellarg("$original->dir/.") . ' .');
        $this->project->write('.env', $original->read('.env') . "NODE=$name\n");
        $this->project->replace('pogod.toml', '"default"]', "\"$name\"]");

        $this->server = new Server($this->project);
    }

    /** @return array<string, self> three voters, by their names a, b and c */
    public static function cluster(Project $original): array
    {
        $original->replace('pogod.toml', 'processes = 4', 'processes = 2');
        $original->run('touch ledger && ln -s "$PWD/ledger" storage/ledger'); // each copy links to the same file
        $nodes = collect(['a', 'b', 'c'])->mapWithKeys(fn (string $name) => [$name => new self($name, $original)]);

        $first = $nodes['a']->server;
        $first->run('pogod cluster init');
        $first->start();
        foreach ($nodes->except('a') as $node) {
            $node->server->run("pogod cluster join $first->host:8083 " . $first->run('pogod cluster token'));
            $node->server->start();
        }
        $nodes['a']->project->await('three vote', fn () => collect($first->members())->where('voter')->count() === 3);

        return $nodes->all();
    }

    /** Starts a command, and does not wait for it. */
    public function artisan(string $command, array $env = []): Process
    {
        return $this->project->start("pogod php artisan $command", $env + ['POGOD_SOCKET' => false]);
    }

    public function leads(): bool
    {
        return collect($this->server->members())->where('leader')->contains('address', "{$this->server->host}:8083");
    }

    public function log(): string
    {
        return $this->project->read('storage/logs/processes.log') . $this->project->read('storage/logs/laravel.log');
    }
}
