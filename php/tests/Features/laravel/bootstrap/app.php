<?php

// The configuration of the tests' skeleton, on pogod. With PEER, it is on Redis and SQLite, without the package.

declare(strict_types=1);

namespace Pogod\Tests\Features;

use Illuminate\Cache\RateLimiter;
use Illuminate\Cache\RateLimiting\Limit;
use Illuminate\Console\Scheduling\Schedule;
use Illuminate\Contracts;
use Illuminate\Database\Events\ConnectionEstablished;
use Illuminate\Foundation;
use Illuminate\Support\ServiceProvider;
use Pogod\Laravel\PogodServiceProvider;

require_once __DIR__ . '/../autoload.php';

$_SERVER['APP_SERVICES_CACHE'] = getenv('SCRATCH') . '/services' . getenv('PEER') . '.php';
$_SERVER['APP_PACKAGES_CACHE'] = getenv('SCRATCH') . '/packages.php';

$app = new Foundation\Application(dirname(__DIR__));
$app->useStoragePath(getenv('SITE'))->useConfigPath(dirname(__DIR__, 4) . '/laravel/tests/skeleton/config');
$app->singleton(Contracts\Console\Kernel::class, Foundation\Console\Kernel::class);
$app->singleton(Contracts\Http\Kernel::class, Foundation\Http\Kernel::class);
$app->singleton(Contracts\Debug\ExceptionHandler::class, Foundation\Exceptions\Handler::class);

$app->afterBootstrapping(Foundation\Bootstrap\LoadConfiguration::class, function (): void {
    $driver = getenv('PEER') ? 'redis' : 'pogod';
    [$host, $port] = explode(':', getenv('REDIS') . ':0');
    $package = getenv('PEER') ? [] : [PogodServiceProvider::class];

    config([
        'app.providers' => [...ServiceProvider::defaultProviders()->toArray(), ...$package],
        'broadcasting.default' => $driver,
        'broadcasting.connections.redis' => ['driver' => 'redis'],
        'cache.default' => $driver,
        'cache.limiter' => $driver,
        'cache.stores.redis' => ['driver' => 'redis'],
        'database.redis.default' => ['host' => $host, 'port' => $port],
        'logging.channels.single.path' => storage_path('laravel.log'),
        'queue.default' => getenv('PEER') && getenv('POGOD_OUTBOX') ? 'database' : $driver,
        'queue.connections.database' => ['driver' => 'database', 'table' => 'jobs', 'queue' => 'default'],
        'queue.connections.redis.block_for' => 5,
        'queue.failed' => ['driver' => 'database-uuids', 'database' => 'sqlite', 'table' => 'failed_jobs'],
    ]);
});

$app['events']->listen(fn (ConnectionEstablished $to) => $to->connection->unprepared('pragma synchronous = full'));

$app->afterResolving(RateLimiter::class, function (RateLimiter $limiter): void {
    $limiter->for('wide', fn (): Limit => Limit::perDay(1_000_000))->for('closed', fn (): Limit => Limit::perDay(1));
});

$app->afterResolving(Schedule::class, function (Schedule $schedule): void {
    for ($i = 0; $i < (int) getenv('TASKS'); $i++) {
        $schedule->call(fn () => tick())->name("task $i")->cron($i < (int) getenv('DUE') ? '* * * * *' : '0 0 29 2 *');
    }
});

return $app;
