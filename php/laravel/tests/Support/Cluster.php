<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Pogod\Tests\Directory;
use Pogod\Tests\Server;

/** Three voters in the directory of one project. */
final class Cluster
{
    /** @return list<Server> the leader first */
    public static function start(Directory $project, int $firstPort = 8080): array
    {
        $nodes = array_map(fn (int $i) => new Server($project, ".pogod$i", $firstPort), [1, 2, 3]);
        $address = fn (Server $node): string => $node->env['POGOD_CLUSTER_LISTEN'];
        $first = $nodes[0];
        $first->run('pogod cluster init');
        $first->start();
        foreach (array_slice($nodes, 1) as $node) {
            $node->run("pogod cluster join {$address($first)} " . $first->run('pogod cluster token'));
            $node->start();
        }

        $leader = $project->await('three nodes vote', function () use ($first): ?array {
            $voters = collect($first->members())->where('voter');

            return $voters->count() === 3 ? $voters->firstWhere('leader') : null;
        });

        return collect($nodes)->sortBy(fn (Server $node) => $address($node) !== $leader['address'])->values()->all();
    }
}
