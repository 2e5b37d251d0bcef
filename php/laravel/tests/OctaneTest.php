<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Server;
use Symfony\Component\Process\InputStream;
use Symfony\Component\Process\Process;

/** Debian has no Octane. OCTANE may name the directory of laravel/octane; the other tests do without it. */
final class OctaneTest extends TestCase
{
    private const WORKER = 'vendor/laravel/octane/bin/frankenphp-worker.php';

    protected function setUp(): void
    {
        $this->project = Project::withPackage();
    }

    public function testOptionNeedsOctane(): void
    {
        $this->assertStringContainsString('composer require laravel/octane', $this->install('--octane || :'));
        $this->assertSame('', $this->project->read('pogod.toml'));
        $this->assertStringNotContainsString('Octane', $this->install());
    }

    public function testAsksOnlyAtATerminalAndOnlyOnce(): void
    {
        $this->putWorker('');
        $command = ['pogod', 'php', 'artisan', 'pogod:install', '--force'];

        $piped = new Process($command, $this->project->dir, input: new InputStream(), timeout: 120); // stays open
        $this->assertStringContainsString('--octane', $piped->mustRun()->getOutput());
        $this->assertStringNotContainsString(self::WORKER, $this->project->read('pogod.toml'));

        $typed = new Process($command, $this->project->dir, input: "yes\nyes\n", timeout: 120); // Octane, outbox
        $this->assertStringContainsString('Serve the pages', $typed->setPty(true)->mustRun()->getOutput());
        $this->assertStringContainsString(self::WORKER, $toml = $this->project->read('pogod.toml'));
        $this->assertStringContainsString('outbox-worker.php', $toml);

        $this->install();
        $this->assertSame($toml, $this->project->read('pogod.toml'));
    }

    public function testWorkerGetsWhatOctaneStartGivesIt(): void
    {
        $this->project->write('config/octane.php', "<?php return ['max_execution_time' => 700];");
        $this->putWorker(<<<'PHP'
            <?php
            $start = $_SERVER;
            set_time_limit((int) $start['REQUEST_MAX_EXECUTION_TIME']);
            while (frankenphp_handle_request(function () use ($start) {
                echo "$start[FRANKENPHP_WORKER] $start[APP_BASE_PATH] $start[MAX_REQUESTS] ";
                echo "$_SERVER[LARAVEL_OCTANE] ", ini_get('max_execution_time');
            }));
            PHP);
        $this->install('--octane');
        $this->server = (new Server($this->project))->start();

        $expected = '1 ' . realpath($this->project->dir) . ' 500 1 700';
        $this->assertSame([$expected, $expected], [$this->get('/'), $this->get('/')]);
    }

    public function testOctaneServesPages(): void
    {
        $this->requireOctane();
        $this->project->write('routes/web.php', <<<'PHP'
            <?php
            use Illuminate\Support\Facades\Route;

            Route::get('/count', function () {
                $seen = config('app.name');
                config(['app.name' => 'changed']);

                return $seen . ($GLOBALS['count'] = ($GLOBALS['count'] ?? 0) + 1);
            });
            Route::get('/push', fn () => Illuminate\Support\Facades\Queue::push(new App\Nothing()));
            PHP);
        $this->install('--octane');
        $this->project->replace('pogod.toml', 'MAX_REQUESTS = "500"', 'MAX_REQUESTS = "2"');
        $this->server = (new Server($this->project))->start();

        $this->assertSame(['Shop1', 'Shop2', 'Shop1'], array_map($this->get(...), ['/count', '/count', '/count']));

        $id = $this->get('/push');
        $completed = fn () => $this->server->run('pogod queue peek default --state completed --json');
        $this->project->await('the job is done', fn () => str_contains($completed(), "\"$id\""));

        $this->project->replace('config/app.php', 'Shop', 'Store');
        $this->server->run('pogod php reload');
        $this->assertSame('Store1', $this->get('/count'));
    }

    public function testOctaneHasLocksAndLimiters(): void
    {
        $this->requireOctane();
        $this->project->write('routes/web.php', <<<'PHP'
            <?php
            use Illuminate\Support\Facades\{Cache, RateLimiter, Route};

            RateLimiter::for('api', fn () => Illuminate\Cache\RateLimiting\Limit::perDay(1));
            Route::get('/', fn () => json_encode([
                Cache::lock('name')->get(),
                (new Illuminate\Queue\Middleware\RateLimited('api'))->dontRelease()->handle(null, fn () => true),
                RateLimiter::hit('page', 3600),
            ]));
            PHP);
        $this->install('--octane');
        $this->project->replace('config/cache.php', "'default' => 'file'", "'default' => 'pogod-locks'");
        $this->project->write('.env', $this->project->read('.env') . "\nPOGOD_CACHE_VALUES=file\n");
        $this->project->run('pogod php artisan config:cache');
        $this->server = (new Server($this->project))->start();

        $this->assertSame(['[true,true,1]', '[false,false,2]'], [$this->get('/'), $this->get('/')]);
    }

    private function requireOctane(): void
    {
        $octane = getenv('OCTANE') ?: $this->markTestSkipped('OCTANE is not set.');

        $this->project->run('mkdir vendor/laravel && cp -r "$OCTANE" vendor/laravel/octane', ['OCTANE' => $octane]);
        $classes = '"Laravel\\\\Octane\\\\": "vendor/laravel/octane/src"';
        $this->project->replace('composer.json', '"app/"', "\"app/\", $classes");
        $this->project->run('composer dump-autoload');
        $provider = 'Laravel\Octane\OctaneServiceProvider::class';
        $this->project->replace('config/app.php', 'App\Provider', "$provider, App\\Provider");

        // The skeleton has no settings for the sessions and cookies that Octane would prepare.
        $this->project->write('config/octane.php', "<?php return ['warm' => []];");
    }

    /** Puts a script where Composer puts Octane's. */
    private function putWorker(string $script): void
    {
        $this->project->run('mkdir -p ' . dirname(self::WORKER));
        $this->project->write(self::WORKER, $script);
    }

    private function install(string $options = ''): string
    {
        return $this->project->run("pogod php artisan pogod:install $options");
    }

    private function get(string $path): string
    {
        return $this->project->run("curl --silent --show-error --fail http://{$this->server->host}:8080$path");
    }
}
