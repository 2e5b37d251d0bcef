<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Pogod\Tests\Server;

/** Three voters in the directory of one project. */
final class Cluster
{
    /** @return list<Server> the leader first */
    public static function start(Project $project): array
    {
        $nodes = array_map(fn (int $i) => new Server($project, ".pogod$i"), [1, 2, 3]);
        $first = $nodes[0];
        $first->run('pogod cluster init');
        $first->start();
        foreach (array_slice($nodes, 1) as $node) {
            $node->run("pogod cluster join $first->host:8083 " . $first->run('pogod cluster token'));
            $node->start();
        }

        $leader = $project->await('three nodes vote', function () use ($first): ?array {
            $voters = collect($first->members())->where('voter');

            return $voters->count() === 3 ? $voters->firstWhere('leader') : null;
        });

        return collect($nodes)->sortBy(fn (Server $node) => "$node->host:8083" !== $leader['address'])->values()->all();
    }
}
