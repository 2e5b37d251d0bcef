<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;

/** The developer's .env says nothing about the servers. */
final class InstallFromTest extends TestCase
{
    private const ENV = "QUEUE_CONNECTION=database\n";

    protected function setUp(): void
    {
        $this->project = Project::withPackage();
        $this->project->write('.env', self::ENV);
        $this->project->replace('config/queue.php', "'connections' => [", "'connections' => [
            'long' => ['driver' => 'redis', 'queue' => 'slow', 'after_commit' => true],
            'database' => ['driver' => 'database', 'queue' => 'shop'],");
    }

    public function testReplacesHorizonsConnectionsAlsoInLaterRuns(): void
    {
        $this->project->write('phpunit.xml', '<phpunit></phpunit>');
        $this->project->write('config/horizon.php', "<?php return ['environments' => ['production' => [
            'a' => ['connection' => env('QUEUE_CONNECTION'), 'queue' => 'a,b', 'balance' => 'auto', 'processes' => 9],
            'b' => ['connection' => 'long', 'timeout' => 7200],
        ]]];");

        $said = $this->install('--queue-only --from=redis');

        $this->assertPrintsTheNewLinesAndFewRemarks($said, self::ENV);
        $this->assertStringContainsString("\nPOGOD_REPLACES=redis,long\n", $said);
        $this->assertDoesNotMatchRegularExpression('/OUTBOX|AFTER_COMMIT|DEFAULT_QUEUE/', $said);
        $this->assertStringContainsString('"POGOD_REPLACES" value=""', $this->project->read('phpunit.xml'));
        $toml = $this->project->read('pogod.toml');
        $this->assertStringNotContainsString('shutdown_timeout', $toml);

        $this->assertStringContainsString('Nothing was changed', $this->install('--force'));
        $this->project->write('.env', self::ENV); // as in another checkout
        $this->install('--force');
        $this->assertSame($toml, $this->project->read('pogod.toml'));
        $this->assertStringStartsWith(self::ENV . "POGOD_REPLACES=redis,long\n", $this->project->read('.env'));
    }

    public function testDatabaseGetsItsOutbox(): void
    {
        $this->project->write('.env', "QUEUE_CONNECTION=sync\n");
        foreach (['long,databse', 'sync'] as $wrong) {
            $this->assertStringContainsString('Choose among the connections', $this->install("--from=$wrong || :"));
        }
        $this->assertSame('', $this->project->read('pogod.toml'));

        $said = $this->install('--queue-only --from=long,database');

        $this->assertPrintsTheNewLinesAndFewRemarks($said, "QUEUE_CONNECTION=sync\n");
        $this->assertStringContainsString("\nPOGOD_OUTBOX=sqlite\n", $said);
        $this->assertDoesNotMatchRegularExpression('/AFTER_COMMIT|DEFAULT_QUEUE/', $said);
        $this->assertMatchesRegularExpression(
            '/visibility_timeout = "\w+".*"slow", "shop"].*outbox-worker/s',
            $this->project->read('pogod.toml'),
        );
    }

    private function assertPrintsTheNewLinesAndFewRemarks(string $said, string $oldEnv): void
    {
        preg_match_all('/^\w+=.*\n/m', $said, $lines);
        $this->assertSame($oldEnv . implode($lines[0]), $this->project->read('.env'));

        $this->assertLessThanOrEqual(7, preg_match_all('/⇂|INFO +(?! |Left to do|Worth a look)/', $said), $said);
        $this->assertMatchesRegularExpression('/pogod:check.*\s*$/', $said);
    }

    private function install(string $options): string
    {
        return $this->project->run("pogod php artisan pogod:install $options");
    }
}
