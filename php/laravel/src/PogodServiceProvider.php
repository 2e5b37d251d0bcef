<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Illuminate\Broadcasting\BroadcastManager;
use Illuminate\Cache\Console\PruneStaleTagsCommand;
use Illuminate\Cache\RateLimiter;
use Illuminate\Console\Events\CommandStarting;
use Illuminate\Console\Scheduling\CacheSchedulingMutex;
use Illuminate\Contracts\Debug\ExceptionHandler;
use Illuminate\Database\Events\TransactionBeginning;
use Illuminate\Database\Events\TransactionCommitted;
use Illuminate\Queue\Console\RestartCommand as StockRestartCommand;
use Illuminate\Queue\Console\RetryCommand as StockRetryCommand;
use Illuminate\Queue\Console\WorkCommand;
use Illuminate\Queue\Events\JobExceptionOccurred;
use Illuminate\Queue\Events\JobTimedOut;
use Illuminate\Queue\Events\Looping;
use Illuminate\Queue\Events\QueuePaused;
use Illuminate\Queue\Events\QueueResumed;
use Illuminate\Queue\Events\QueuesPaused;
use Illuminate\Queue\Events\QueuesResumed;
use Illuminate\Queue\QueueManager;
use Illuminate\Support\ServiceProvider;
use Laravel\Octane\Events\RequestTerminated;
use Laravel\Pulse\Pulse;
use Pogod\Laravel\Cache\CacheStores;
use Pogod\Laravel\Cache\SchedulingMutex;
use Pogod\Laravel\Check\CheckSetupCommand;
use Pogod\Laravel\Check\SettingMistakes;
use Pogod\Laravel\Dashboard\Monitors;
use Pogod\Laravel\Dashboard\Routes;
use Pogod\Laravel\Dispatch\Router;
use Pogod\Laravel\Framework\SignalHandlers;
use Pogod\Laravel\Install\InstallCommand;
use Pogod\Laravel\Install\ListenStandIn;
use Pogod\Laravel\Move\MoveJobsCommand;
use Pogod\Laravel\Outbox\OutboxCommand;
use Pogod\Laravel\Outbox\Outboxes;
use Pogod\Laravel\Outbox\ReturnedDispatch;
use Pogod\Laravel\Outbox\Unprotected;
use Pogod\Laravel\Pushes\DroppedJob;
use Pogod\Laravel\Queue\CachingFormatter;
use Pogod\Laravel\Queue\Connector;
use Pogod\Laravel\Queue\FailedJobs;
use Pogod\Laravel\Queue\PauseOfAll;
use Pogod\Laravel\Queue\Pauses;
use Pogod\Laravel\Queue\PogodJob;
use Pogod\Laravel\Queue\RestartCommand;
use Pogod\Laravel\Queue\RetryCommand;
use Pogod\Laravel\Remote\WorkCommands;
use Pogod\Laravel\Reports\JobLog;
use Pogod\Laravel\Schedule\Background;
use Pogod\Laravel\Schedule\RemoteRun;
use Pogod\Laravel\Settings\OutboxSettings;
use Pogod\Laravel\Settings\QueueConfig;
use Pogod\Laravel\Settings\Replaced;
use Pogod\Laravel\Settings\Settings;
use Pogod\Laravel\Transactions\Databases;
use Pogod\Laravel\Unique\UniqueLocks;
use Pogod\Native\Page;
use Pogod\Pushes\Dropped;
use Pogod\Remote\Release;
use Pogod\Settings\Parse;
use Pogod\Settings\Setting;

/**
 * Adds the queue connection, the broadcaster and the cache stores, which change nothing until the application chooses
 * them, the dashboard, and the routes of pages.
 */
final class PogodServiceProvider extends ServiceProvider
{
    public function register(): void
    {
        $this->setDefaults('services.pogod', Node::settings());
        $this->setDefaults('services.pogod.dashboard', Routes::DEFAULTS);
        $this->registerQueue();
        $this->registerBroadcaster();
        $this->registerCache();
        SqliteTransactions::register($this->app['events']);

        if (config('services.pogod.simple_http') !== null) {
            Setting::$simpleHttp = config('services.pogod.simple_http');
        }
        if (Node::isRemote()) {
            Release::$configured = config('services.pogod.release');
            $this->app['events']->listen(JobTimedOut::class, static fn () => WorkCommands::timedOut());
        }
        if (Page::isCounted()) {
            Pages::listen($this->app['events']);
            $this->callAfterResolving(ExceptionHandler::class, Pages::watch(...));
        }
    }

    public function boot(): void
    {
        $this->commands(InstallCommand::class, CheckSetupCommand::class, MoveJobsCommand::class, OutboxCommand::class);
        $this->app['events']->listen(QueuePaused::class, [Pauses::class, 'paused']);
        $this->app['events']->listen(QueueResumed::class, [Pauses::class, 'resumed']);
        $this->app['events']->listen(QueuesPaused::class, [PauseOfAll::class, 'begin']);
        $this->app['events']->listen(QueuesResumed::class, [PauseOfAll::class, 'end']);
        $this->app['events']->listen(CommandStarting::class, $this->checkWorker(...));
        $this->app['events']->listen(JobExceptionOccurred::class, static function (JobExceptionOccurred $event): void {
            if ($event->job instanceof PogodJob) { // a listener of JobProcessing throws outside fire()
                $event->job->noteThrown($event->exception);
            }
        });
        $this->app['events']->listen(JobTimedOut::class, static function (): void {
            if (SignalHandlers::killsAtTimeOut()) { // otherwise an exception ends the job's transactions and blocks
                Router::close();
            }
        });
        Background::listen($this->app['events']);
        if (Node::isRemote() && $this->app->runningInConsole()) {
            $this->app['events']->subscribe(new RemoteRun());
        }
        if ($this->app->runningInConsole()) {
            JobLog::listen();
        }
        if (OutboxSettings::areConfigured()) {
            $this->bootOutbox();
        }

        if (!$this->app->routesAreCached()) {
            Routes::register($this->app['router']);
        }
        Monitors::filterTelescope();
        $this->callAfterResolving(Pulse::class, Monitors::filterPulse(...));
    }

    private function bootOutbox(): void
    {
        // Otherwise Octane may give each request a new one, of which the connections know nothing.
        $this->app->make('db.transactions');
        ReturnedDispatch::watch();

        $events = $this->app['events'];
        $events->listen(Looping::class, static fn () => app(Outboxes::class)->standIn());
        $events->listen(TransactionCommitted::class, Unprotected::noteCommit(...));
        $events->listen(RequestTerminated::class, static fn () => rescue(app(Outboxes::class)->endRequest(...)));
    }

    /** queue:work would only log what pop() throws, and try again for ever. */
    private function checkWorker(CommandStarting $event): void
    {
        $works = in_array($event->command, ['queue:work', 'queue:listen']) && $event->input->hasArgument('connection');
        if (!$works || !QueueConfig::isPogod($event->input->getArgument('connection') ?: config('queue.default'))) {
            return;
        }

        SettingMistakes::stopWorker();
        CachingFormatter::addTo($event->output);
        ListenStandIn::offer($event);
        WorkCommands::passTimeoutOn($event);
        if (Node::isRemote()) {
            WorkCommands::starting($event);
        } else {
            PogodException::unlessExtensionIsLoaded();
        }
    }

    private function registerQueue(): void
    {
        // A mistake in it stays as it is, for pogod:check to name it.
        $afterCommit = env(Settings::AFTER_COMMIT_VARIABLE) ?: false;
        $this->setDefaults('queue.connections.pogod', [
            'driver' => 'pogod',
            // The queue of a job that names none.
            'queue' => env(Settings::QUEUE_VARIABLE) ?: 'default',
            // A switch: a job that is dispatched within a database transaction waits for its commit.
            'after_commit' => Parse::bool($afterCommit) ?? $afterCommit,
            'worker' => Settings::given(),
            // The database connections that have an outbox, with commas between them. A switch that is off means none.
            'outbox' => env(OutboxSettings::VARIABLE),
            // A switch: a dispatch throws if it only looks like a part of a transaction, as in `DB::afterCommit()`.
            // Otherwise it logs a warning.
            'outbox_strict' => env(OutboxSettings::STRICT_VARIABLE, false),
            // A switch: while the outbox has no table, jobs wait in memory for the commit. Otherwise, and with
            // `outbox_strict`, their dispatch throws.
            'outbox_fallback' => env(OutboxSettings::FALLBACK_VARIABLE, false),
            // A log level: the dashboard shows what a job has logged from this level on. If it is not set, no log is
            // kept.
            'job_log' => env(JobLog::VARIABLE),
            // `true`, `false` or `auto`: it is the `work_ahead` of a `[[worker]]`, for `pogod php artisan queue:work`.
            // If it is not set, or PHP lacks the extension, each job waits for the disk.
            'work_ahead' => env('POGOD_WORK_AHEAD'),
            // The connections of `config/queue.php` that pogod takes over, with commas or spaces between them.
            'replaces' => env(Replaced::VARIABLE),
            // `IMMEDIATE` lets SQLite's transactions wait for each other, and not fail with "database is locked". Set
            // the variable: the key is only read by `pogod:check`.
            'transaction_mode' => env(SqliteTransactions::VARIABLE),
        ]);
        Replaced::apply();
        $this->app->instance(Outboxes::class, new Outboxes());
        Dropped::$listener = static fn (mixed ...$dropped) => DroppedJob::handle(...$dropped);
        $this->app['events']->listen(TransactionBeginning::class, static function (TransactionBeginning $event): void {
            if (QueueConfig::isPogod(config('queue.default')) || OutboxSettings::areConfigured()) {
                Databases::forgetFailedCommitBefore($event->connection);
            }
        });
        $this->callAfterResolving('cache', static fn () => UniqueLocks::watch());

        $this->callAfterResolving('queue', function (QueueManager $queues) {
            $queues->addConnector('pogod', fn () => new Connector());
        });

        $this->app->extend('queue.worker', static fn (object $stock): object =>
            QueueConfig::isPogod(config('queue.default')) ? WorkCommands::workerFor($stock) : $stock);
        $this->app->afterResolving(WorkCommand::class, static fn (WorkCommand $made) => WorkCommands::watch($made));
        $this->replaceLater(StockRestartCommand::class, RestartCommand::class);
        $this->replaceLater(StockRetryCommand::class, RetryCommand::class);
        $this->app->extend('queue.failer', function ($stock) {
            $connection = config('queue.default');

            return QueueConfig::isPogod($connection) ? new FailedJobs($connection, $stock) : $stock;
        });
    }

    private function registerBroadcaster(): void
    {
        $this->setDefaults('broadcasting.connections.pogod', [
            'driver' => 'pogod',
            // The id of the application at the node's WebSocket server.
            'app_id' => env('REVERB_APP_ID'),
            // That application's key, which browsers use too.
            'key' => env('REVERB_APP_KEY'),
            // That application's secret, which signs subscriptions to private channels.
            'secret' => env('REVERB_APP_SECRET'),
        ]);

        $this->callAfterResolving(BroadcastManager::class, function (BroadcastManager $broadcasters) {
            $broadcasters->extend('pogod', fn ($app, array $config) => new PogodBroadcaster(
                (string) $config['app_id'],
                (string) $config['key'],
                (string) $config['secret'],
            ));
        });
    }

    private function registerCache(): void
    {
        $former = env('POGOD_CACHE_VALUES');
        $this->setDefaults('cache.stores.pogod', [
            'driver' => CacheStores::ALL,
            // The store in which `throttle` and `RateLimiter` count, unless `cache.limiter` names one.
            'limiter' => $former,
        ]);
        $this->setDefaults('cache.stores.pogod-locks', [
            'driver' => CacheStores::LOCKS,
            // The store that keeps the values, such as `database`. It is required.
            'store' => $former,
        ]);

        // stancl/tenancy replaces the manager for each tenant, and has a second one for the central application.
        $this->callAfterResolving('cache', CacheStores::addDrivers(...));
        $this->callAfterResolving('globalCache', CacheStores::addDrivers(...));
        $this->app->rebinding('cache', static fn ($app, mixed $cache) => CacheStores::addDrivers($cache));

        $this->app->afterResolving(PruneStaleTagsCommand::class, CacheStores::pruneValues(...));
        $this->app->extend(RateLimiter::class, CacheStores::limiter(...));
        $this->replaceLater(CacheSchedulingMutex::class, SchedulingMutex::class);
    }

    /** `$own::replace(...)` would make each page load that class and its parents. */
    private function replaceLater(string $stock, string $own): void
    {
        $this->app->extend($stock, static fn (object $service): object => $own::replace($service));
    }

    /** What config/ says, or config:cache has kept, goes first. */
    private function setDefaults(string $key, array $defaults): void
    {
        config([$key => config($key, []) + $defaults]);
    }
}
