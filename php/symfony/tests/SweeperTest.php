<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\Attributes\Group;
use Pogod\Symfony\Tests\Support\Databases;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Symfony\Tests\Support\TestCase;
use Pogod\Tests\DatabaseServer;

#[Group('jobs')]
final class SweeperTest extends TestCase
{
    public function testSweeperOutlastsItsDatabaseAndFollowsARestart(): void
    {
        $project = $this->project = Project::installed('outbox');
        $project->replace('composer.json', '"provide": {', '"provide": {"doctrine/doctrine-bundle": "*", ');
        $project->replace('pogod.toml', 'processes = 1', 'processes = 0'); // nobody stands in
        $project->run('pogod init --outbox');

        $database = json_encode(Databases::create('mysql') + ['auto_commit' => false]);
        $project->write('.env.local', "PROFILER=1\nDATABASE_DEFAULT='$database'\n");
        $project->run('pogod php bin/console pogod:outbox --setup');
        $this->leaveBehind();
        $this->serve();
        $this->awaitJobs(1, 'ready', 'held');

        DatabaseServer::of('mysql')->kill();
        $project->await('it has noticed', fn () => str_contains($project->read('var/log/processes.log'), '[error]'));
        DatabaseServer::of('mysql');
        $this->leaveBehind();
        $this->awaitJobs(2, 'ready', 'held');

        $sweepers = fn () => count(array_unique($project->ledger('statements forgotten')));
        $this->assertSame(1, $sweepers());
        $this->console('messenger:stop-workers');
        $project->await('a new process sweeps', fn () => $sweepers() > 1);

        $this->assertSame(0, $this->server->process->stop(120, SIGTERM));
    }

    private function leaveBehind(): void
    {
        $this->project->evaluate(
            '$shop = $container->get("shop"); $shop->send("left"); $shop->db->commit();',
            ['POGOD_SOCKET' => "{$this->project->dir}/nobody.sock"],
        );
    }
}
