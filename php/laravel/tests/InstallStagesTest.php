<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Step;
use Illuminate\Support\Facades\Bus;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Server;
use Pogod\Tests\Support\PlainPhp;

/** An application that has a queue already moves to pogod. */
final class InstallStagesTest extends TestCase
{
    private const FILES = 'cat .env pogod.toml';

    protected function setUp(): void
    {
        $this->project = Project::withPackage();
        $this->project->write('.env', "QUEUE_CONNECTION=redis\nBROADCAST_CONNECTION=log\nCACHE_STORE=file\n");
        $this->project->replace('config/cache.php', "'default' => 'file'", "'default' => env('CACHE_STORE')");
    }

    public function testEachStageOnlyAdds(): void
    {
        $this->project->write('phpunit.xml', "<phpunit>\n<!-- </php> -->\n</phpunit>\n");
        $this->project->write('vendor/laravel/octane/bin/frankenphp-worker.php', '<?php');
        $this->assertStringContainsString('--queue-only first', $this->install('--scheduler || :'));

        $said = $this->install('--queue-only');
        $this->assertMatchesRegularExpression('/in redis.*--from.*^QUEUE_CONNECTION=pogod$.*pogod:check/ms', $said);
        $this->assertStringNotContainsString('crontab', $said);
        $first = $this->project->run(self::FILES);
        $this->assertStringStartsWith("QUEUE_CONNECTION=pogod\nBROADCAST_CONNECTION=log\nCACHE_STORE=file\n", $first);
        $this->assertDoesNotMatchRegularExpression('/scheduler-worker|websocket/', $first);

        $this->install('--force');
        $this->assertSame($first, $this->project->run(self::FILES));

        $this->project->replace('pogod.toml', 'processes = 4', 'processes = 3 # mine');
        $toml = $this->project->read('pogod.toml');
        $this->assertStringContainsString('Nothing was changed', $this->install());
        $this->assertStringContainsString('crontab', $this->install('--scheduler'));
        $this->assertStringContainsString('[websocket] listen', $this->install('--cache=locks --broadcasting'));
        $this->assertStringStartsWith($toml, $toml = $this->project->read('pogod.toml'));
        $this->assertMatchesRegularExpression('/# mine.*\[\[schedule.*\[\[websocket.app/s', $toml);

        $this->assertStringContainsString('Restart', $this->install('--pages'));
        $this->assertSame(str_replace('enabled = false', 'enabled = true', $toml), $this->project->read('pogod.toml'));
        $this->install('--octane');
        $this->assertStringContainsString("[web]\nworker = ", $this->project->read('pogod.toml'));

        $again = $this->install('--scheduler --cache=locks --broadcasting --pages --octane');
        $this->assertStringContainsString('Nothing was changed', $again);
        $this->project->run('pogod config check');
        $this->assertMatchesRegularExpression(
            '~-->\s+<php>\s+<env name="QUEUE_CONNECTION" value="sync"/>\s+<env name="CACHE_STORE" value="array"/>\s+'
                . '<env name="BROADCAST_CONNECTION" value="log"/>\s+</php>\s+</phpunit>~',
            $this->project->read('phpunit.xml'),
        );
    }

    public function testDatabaseQueueKeepsItsTransactionsOnANodeWithoutPages(): void
    {
        $this->project->replace('config/queue.php', "'driver' => 'redis', 'connection' => 'default', "
            . "'queue' => 'default'", "'driver' => 'database', 'queue' => 'shop'");
        $this->install('--queue-only');
        $this->assertStringContainsString('outbox-worker.php', $this->project->read('pogod.toml'));
        $this->project->replace('pogod.toml', 'processes = 4', 'processes = 1');
        $this->project->run('rm -r public');
        $this->server = (new Server($this->project))->start()->connect();
        $this->project->boot();

        app('db')->beginTransaction();
        dispatch(new Step('undone'));
        app('db')->rollBack();
        Bus::chain([new Step('first'), new Step(str_repeat('x', 2 << 20))])->dispatch();

        $this->awaitEmptyQueues();
        $this->assertCount(2, $this->jobs('completed', 'shop'));

        $this->assertFalse(@stream_socket_client("tcp://{$this->server->env['POGOD_WEB_LISTEN']}"));
        $this->assertStringContainsString('[web] enabled is false', $this->project->read('storage/logs/processes.log'));
        $this->assertStringNotContainsString('classic', $this->server->run('pogod php reload && pogod status'));
    }

    public function testNoticesHorizonAndKeepsAfterCommit(): void
    {
        $this->project->replace('config/queue.php', "'retry_after' => 90", "'after_commit' => true");
        $horizon = ['environments' => ['live' => ['s' => ['queue' => ['high', 'default']]]]];
        $this->project->write('config/horizon.php', '<?php return ' . var_export($horizon, true) . ';');
        $this->assertStringContainsString("Horizon's queues have no workers", $this->install());

        $this->install('--horizon-env=live --force');
        $files = $this->project->run(self::FILES);
        $this->assertMatchesRegularExpression('/CACHE_STORE=file\n.*"high", "default"/s', $files);

        $this->install('--force');
        $this->assertSame($files, $this->project->run(self::FILES));
        $this->project->boot();
        $this->assertTrue(config('queue.connections.pogod.after_commit'));
    }

    public function testSaysSetOnlyIfTheApplicationAgrees(): void
    {
        $this->project->replace('config/queue.php', "env('QUEUE_CONNECTION')", "'redis'");
        $said = $this->install('--queue-only');
        $this->assertStringContainsString('Jobs still go to redis', $said);
        $this->assertStringNotContainsString('=pogod', $said);

        $this->project->replace('config/queue.php', "'default' => 'redis'", "'default' => env('QUEUE_DRIVER')");
        $this->project->write('.env', "QUEUE_DRIVER=redis\n");
        $env = $this->project->read('.env');
        $this->project->write('routes/web.php', "<?php throw_if(config('queue.default') === 'pogod', 'no');");
        $this->assertMatchesRegularExpression('/does not boot.*failed/s', $this->install('|| echo failed'));
        $this->assertSame($env, $this->project->read('.env'));

        $this->project->write('routes/web.php', "<?php config(['queue.default' => 'redis']);");
        $this->assertMatchesRegularExpression('/DRIVER has no effect.*failed/s', $this->install('|| echo failed'));

        $this->project->write('routes/web.php', '<?php');
        $this->project->write('.env', $env);
        $this->assertMatchesRegularExpression('/^QUEUE_DRIVER=pogod$/m', $this->install());
    }

    public function testRemoteWritesNothingForANode(): void
    {
        $refusal = $this->thrownBy(fn () => $this->install('--remote --pages'))->getMessage();
        $this->assertStringContainsString('--pages needs a pogod.toml', $refusal);
        $this->assertStringNotContainsString('pogod', $this->project->read('.env'));

        $said = $this->install('--remote --outbox');

        $this->assertMatchesRegularExpression('/POGOD_URL.*artisan migrate.*`pogod work`/s', $said);
        $this->assertMatchesRegularExpression('/QUEUE_CONNECTION=pogod.*POGOD_OUTBOX=/s', $this->project->read('.env'));
        $this->assertSame(['pogod-work.toml'], [...preg_grep('/toml|worker/', scandir($this->project->dir))]);
        $this->assertStringNotContainsString('pogod', $this->project->read('.gitignore'));
    }

    public function testListenStartsANodeUnlessOneRuns(): void
    {
        $this->install('--queue-only');
        $this->project->replace('pogod.toml', 'processes = 4', 'processes = 0');
        $listen = PlainPhp::command() . ' artisan queue:listen --tries=1';

        $this->server = (new Server($this->project))->start($listen);
        $second = $this->project->start($listen, $this->server->env);

        $log = fn (): string => $this->project->read('storage/logs/processes.log');
        $this->project->await('the second one waits', fn () => str_contains($log(), 'own workers run the jobs'));
        $this->assertStringContainsString('development mode', $log());
        $this->assertTrue($second->isRunning());
    }

    public function testOldWorkersNeedNoNodeAndGetTheRestartSignal(): void
    {
        $this->project->replace('config/queue.php', "'driver' => 'redis'", "'driver' => 'null'");
        $this->install('--queue-only --cache=locks');
        $this->project->replace('pogod.toml', 'processes = 4', 'processes = 0');
        $this->project->write('routes/web.php', '<?php Illuminate\Support\Facades\Queue::looping(fn () => '
            . 'touch(storage_path("loops-" . config("cache.default"))));');

        $workers = [];
        foreach (['file', 'pogod-locks'] as $store) {
            $env = ['CACHE_STORE' => $store, 'POGOD_SOCKET' => "{$this->project->dir}/none.sock"];
            $workers[] = $worker = $this->project->start('pogod php artisan queue:work redis --sleep=0.1', $env);
            $path = "{$this->project->dir}/storage/loops-$store";
            $this->project->await('the worker runs', fn () => file_exists($path) || !$worker->isRunning());
            $this->assertTrue($worker->isRunning(), $store);
        }

        $this->server = (new Server($this->project))->start();
        $this->artisan('queue:restart');

        foreach ($workers as $worker) {
            $this->project->await('the worker has ended', fn () => !$worker->isRunning());
            $this->assertSame(0, $worker->getExitCode());
        }
    }

    private function install(string $options = ''): string
    {
        return $this->project->run("pogod php artisan pogod:install $options");
    }
}
