<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Pogod\Laravel\Tests\Support\Databases;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Outbox\Crashes;
use Pogod\Tests\Outbox\Shop;
use Pogod\Tests\Server;

final class OutboxCrashTest extends TestCase
{
    private const WRITER = 'pogod php ' . __DIR__ . '/outbox/orders.php';

    private Crashes $crashes;

    protected function setUp(): void
    {
        $this->project = Project::installed()->onlyForJobs();
        $this->project->replace('pogod.toml', 'processes = 4', 'processes = 0');
        $this->crashes = new Crashes($this->project);

        $settingsOf = fn (Shop $shop): array => Databases::settingsOf($shop->server, $shop->database);
        $config = ['default' => 'sqlite', 'connections' => array_map($settingsOf, $this->crashes->shops)];
        $this->project->write('config/database.php', '<?php return ' . var_export($config, true) . ';');
    }

    public function testEachCommittedOrderHasExactlyOneJob(): void
    {
        $this->project->run('pogod php artisan pogod:install --outbox=sqlite,mysql,pgsql');
        $this->project->boot();
        array_map(Databases::migrate(...), array_keys($this->crashes->shops));

        $this->crashes->assertExactlyOneJob((new Server($this->project))->start()->connect(), self::WRITER);
    }

    public function testAfterCommitAloneLosesJobs(): void
    {
        $this->crashes->assertLostJobs((new Server($this->project))->start()->connect(), self::WRITER);
    }
}
