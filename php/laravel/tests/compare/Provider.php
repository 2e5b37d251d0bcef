<?php

declare(strict_types=1);

namespace App\Compare;

use App\Compare\Jobs\Gate;
use ArrayObject;
use Illuminate\Console\Events\CommandStarting;
use Illuminate\Cache\RateLimiting\Limit;
use Illuminate\Contracts\Queue\Job;
use Illuminate\Database\Events\ConnectionEstablished;
use Illuminate\Database\Events\TransactionBeginning;
use Illuminate\Log\Events\MessageLogged;
use Illuminate\Queue\Events\Looping;
use Illuminate\Queue\Events\WorkerStarting;
use Illuminate\Queue\Events\WorkerStopping;
use Illuminate\Support\Facades\Event;
use Illuminate\Support\Facades\RateLimiter;
use Illuminate\Support\ServiceProvider;

/** The application of the comparison. It is the same on both sides, but for QUEUE_CONNECTION. */
final class Provider extends ServiceProvider
{
    /** @var resource|null a file that the worker keeps locked until it ends */
    private static mixed $turn = null;

    public function register(): void
    {
        $sqlite = fn (string $name) => ['driver' => 'sqlite', 'database' => storage_path("$name.sqlite")];

        // The queue has its own database, so that it is outside of the jobs' transactions, as Redis and pogod are.
        config([
            'shop' => ['currency' => 'EUR'],
            'database.connections.sqlite' => $sqlite('central'),
            'database.connections.replicated' => $sqlite('central') + ['sticky' => true],
            'database.connections.queue' => $sqlite('queue'),
            'database.connections.tenant' => $sqlite('central'),
            'cache.default' => 'database',
            'cache.prefix' => 'central:',
            'cache.stores.database' => ['driver' => 'database', 'connection' => 'queue', 'table' => 'cache'],
            'cache.stores.array' => ['driver' => 'array'],
            'queue.failed' => ['driver' => 'database-uuids', 'database' => 'queue', 'table' => 'failed_jobs'],
            'queue.connections.database' => [
                'driver' => 'database',
                'connection' => 'queue',
                'table' => 'jobs',
                'queue' => 'default',
                'retry_after' => 0, // there is one worker: a job that it finds reserved has ended the one before
            ],
            'auth.defaults.guard' => 'web',
            'auth.guards.web' => ['driver' => 'token', 'provider' => 'users'],
            'auth.guards.admin' => ['driver' => 'token', 'provider' => 'users'],
            'auth.providers.users' => ['driver' => 'database', 'table' => 'users'],
        ]);

        $this->app->singleton('a singleton', fn () => new ArrayObject());
        $this->app->scoped('a scoped instance', fn () => new ArrayObject());
    }

    public function boot(): void
    {
        $this->app['events']->listen(function (CommandStarting $event) {
            $once = $event->input->hasParameterOption('--once');
            $this->app->instance('the command', [$event->command, $event->input->getFirstArgument(), $once]);
        });

        $this->prepareSqlite();
        $this->recordBoot();
        $this->recordEvents();

        Tenancy\Staying::listen();
        Tenancy\Returning::listen();
        Event::listen('order.shipped', Jobs\Listener::class);
        RateLimiter::for('hourly', fn () => Limit::perHour(1));
    }

    /** In a reload the new worker starts beside the old one. Here it waits, so that their lines do not mix. */
    private function recordBoot(): void
    {
        Event::listen([WorkerStarting::class, Looping::class], function () {
            if (self::$turn === null) {
                flock(self::$turn = fopen(storage_path('turn'), 'ce'), LOCK_EX);
                Record::add('boot');
            }
        });
    }

    private function prepareSqlite(): void
    {
        Event::listen(function (ConnectionEstablished $event) {
            $event->connection->getPdo()->exec('pragma synchronous = off');
        });

        // SQLite waits for its lock only in a transaction that begins with a write.
        Event::listen(function (TransactionBeginning $event) {
            if ($event->connectionName === 'queue') {
                $event->connection->statement('delete from jobs where 0');
            }
        });
    }

    private function recordEvents(): void
    {
        Event::listen(['Illuminate\Queue\Events\*', 'Illuminate\Bus\Events\*'], function (string $name, array $data) {
            $line = implode(' ', [class_basename($name), ...self::details($data[0])]);
            if (!str_contains($line, Gate::class)) {
                Record::add($line);
            }
        });

        Event::listen(function (MessageLogged $event) {
            $context = array_diff_key($event->context, ['exception' => null]);
            Record::add("log $event->level: $event->message" . ($context ? ' ' . json_encode($context) : ''));
        });
    }

    /** @return iterable<string> */
    private static function details(object $event): iterable
    {
        $job = $event->job ?? null;
        if ($job instanceof Job) {
            yield "{$job->resolveName()}#{$job->attempts()}";
            yield from $job->getQueue() === 'default' ? [] : ["on {$job->getQueue()}"];
            yield from array_keys(array_filter(
                ['failed' => $job->hasFailed(), 'released' => $job->isReleased(), 'deleted' => $job->isDeleted()],
            ));
        } elseif ($job !== null) {
            yield method_exists($event, 'payload') ? $event->payload()['displayName'] : get_debug_type($job);
        }

        if (isset($event->connectionName) && $event->connectionName !== config('queue.default')) {
            yield "of $event->connectionName";
        }
        if (isset($event->exception)) {
            yield Record::exception($event->exception);
        }
        if (isset($event->backoff)) {
            yield "for $event->backoff s";
        }
        if ($event instanceof WorkerStopping) {
            yield trim("$event->status " . ($event->reason->name ?? ''));
        }
    }
}
