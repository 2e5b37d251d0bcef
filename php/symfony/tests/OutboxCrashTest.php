<?php

declare(strict_types=1);

namespace Pogod\Symfony\Tests;

use PHPUnit\Framework\TestCase;
use Pogod\Symfony\Tests\Support\Databases;
use Pogod\Symfony\Tests\Support\Project;
use Pogod\Tests\Outbox\Crashes;
use Pogod\Tests\Server;

final class OutboxCrashTest extends TestCase
{
    private const WRITER = 'pogod php ' . __DIR__ . '/outbox/orders.php';
    private const CONNECTIONS = ['sqlite' => 'default', 'mysql' => 'second', 'pgsql' => 'plain'];

    private Project $project;
    private Crashes $crashes;

    protected function setUp(): void
    {
        $this->project = Project::installed('outbox');
        $this->crashes = new Crashes($this->project);

        $env = '';
        $transports = [];
        foreach ($this->crashes->shops as $kind => $shop) {
            $connection = self::CONNECTIONS[$kind];
            $parameters = json_encode(Databases::parametersOf($shop->server, $shop->database));
            $shop->outbox = "$connection/" . basename($shop->database);
            $env .= 'DATABASE_' . strtoupper($connection) . "='$parameters'\n";
            $transports[$kind] = "pogod://$kind";
        }

        $messenger = ['framework' => ['messenger' => ['transports' => $transports]]];
        $this->project->write('.env.local', $env);
        $this->project->write('config/packages/orders.yaml', json_encode($messenger));
        $this->project->write('pogod.toml', "[queue]\nauto_create = true\n");
    }

    protected function tearDown(): void
    {
        $this->project->close();
    }

    public function testEachCommittedOrderHasExactlyOneJob(): void
    {
        $this->project->write('config/packages/pogod.yaml', 'pogod: {outbox: [default, second, plain]}');
        $this->project->run('rm -r var/cache && pogod php bin/console pogod:outbox --setup');
        $script = dirname(__DIR__, 3) . '/server/cli/scaffold/files/outbox-worker.php';
        $this->project->write('outbox-worker.php', file_get_contents($script));
        $this->project->write('pogod.toml', $this->project->read('pogod.toml')
            . "[[worker]]\nname = 'outbox'\nscript = 'outbox-worker.php'\nprocesses = 1\n");

        $this->crashes->assertExactlyOneJob((new Server($this->project))->start()->connect(), self::WRITER);
    }

    public function testSendingAfterTheCommitLosesJobs(): void
    {
        $this->project->run('rm -r config/packages/pogod.yaml var/cache && pogod php bin/console cache:warmup');

        $this->crashes->assertLostJobs((new Server($this->project))->start()->connect(), self::WRITER);
    }
}
