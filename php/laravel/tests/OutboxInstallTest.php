<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use PDO;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;

final class OutboxInstallTest extends TestCase
{
    private const FILES = 'cat .env pogod.toml outbox-worker.php && ls database/migrations';

    public function testNewApplicationGetsItOnce(): void
    {
        $this->project = Project::withPackage();
        $this->assertStringContainsString('names [mysq]', $this->install('--outbox=mysq || :'));
        $this->assertSame('', $this->project->read('pogod.toml'));

        $this->install('--outbox');
        $files = $this->project->run(self::FILES);
        $this->assertMatchesRegularExpression('/POGOD_OUTBOX=sqlite\n.*name = "outbox".*outbox_table.php/s', $files);

        $this->install('--force');
        $this->assertStringContainsString('Nothing was changed', $this->install('--outbox'));
        $this->assertSame($files, $this->project->run(self::FILES));
    }

    public function testInstalledApplicationKeepsItsSettingsAndGetsFurtherConnections(): void
    {
        $this->project = Project::installed();
        $this->project->replace('config/database.php', "'connections' => [", "'connections' => ['second' => "
            . "['driver' => 'sqlite', 'database' => storage_path('second.sqlite')], ");
        $this->project->replace('config/database.php', "'default' => 'sqlite'", "'migrations' => 'migrations', "
            . "'default' => 'sqlite'");
        $this->project->write('storage/second.sqlite', '');
        $this->project->replace('pogod.toml', 'name = "default"', 'name = "outbox"');
        $before = $this->project->read('pogod.toml');

        $this->install('--outbox');
        $this->install('--outbox second');
        $this->project->run('pogod php artisan migrate --force && pogod config check');

        $this->assertStringStartsWith($before, $toml = $this->project->read('pogod.toml'));
        $this->assertSame(1, substr_count($toml, 'outbox-worker.php'));
        $this->assertStringContainsString("POGOD_OUTBOX=sqlite,second\n", $this->project->read('.env'));
        foreach (['database', 'second'] as $name) {
            $database = new PDO("sqlite:{$this->project->dir}/storage/$name.sqlite");
            $this->assertSame(0, $database->query('select count(*) from pogod_outbox')->fetchColumn());
        }
    }

    private function install(string $options): string
    {
        return $this->project->run("pogod php artisan pogod:install $options");
    }
}
