<?php

declare(strict_types=1);

namespace Pogod\Laravel\Framework;

use Closure;
use Illuminate\Broadcasting\PendingBroadcast;
use Illuminate\Bus\Dispatcher;
use Illuminate\Bus\UniqueLock;
use Illuminate\Cache\DatabaseLock;
use Illuminate\Cache\FileLock;
use Illuminate\Console\Scheduling\CallbackEvent;
use Illuminate\Console\Scheduling\Event;
use Illuminate\Contracts\Cache\Lock;
use Illuminate\Database\ConnectionInterface;
use Illuminate\Foundation\Bus\PendingDispatch;
use Illuminate\Queue\Console\WorkCommand;
use Illuminate\Queue\Middleware\ThrottlesExceptions;
use Illuminate\Queue\QueueManager;
use Illuminate\Support\Sleep;
use Illuminate\Support\Testing\Fakes\BusFake;
use Illuminate\Support\Testing\Fakes\QueueFake;

/**
 * Reaches the members of Laravel's classes that are not public.
 *
 * @internal
 *
 * @mago-expect analysis:non-existent-property(17),non-existent-method(3) call() binds each closure to another object
 */
final class Internals
{
    public static function jobOf(PendingDispatch $pending): mixed
    {
        return (fn (): mixed => $this->job)->call($pending);
    }

    public static function isAfterResponse(PendingDispatch $pending): bool
    {
        return (fn (): bool => (bool) $this->afterResponse)->call($pending);
    }

    public static function eventOf(PendingBroadcast $pending): mixed
    {
        return (fn (): mixed => $this->event ?? null)->call($pending);
    }

    /** Puts a pipe last on the bus, in place of any other of its class. Laravel can only replace all pipes. */
    public static function appendPipe(object $pipe): void
    {
        $bus = app(Dispatcher::class);
        if ($bus instanceof Dispatcher) {
            $others = array_filter((fn () => $this->pipes)->call($bus), fn (mixed $other) => !$other instanceof $pipe);
            $bus->pipeThrough([...$others, $pipe]);
        }
    }

    /** The bus keeps a job until the next one runs. */
    public static function forgetLastJob(Dispatcher $bus): void
    {
        (fn (): mixed => $this->pipeline)->call($bus)->send(null);
    }

    /** A test may fake only some classes. */
    public static function fakes(BusFake|QueueFake $fake, object $job): bool
    {
        return (fn (): bool => $this->shouldFakeJob($job))->call($fake);
    }

    /** Laravel keeps a connection once it has made it, and has no method to forget it. */
    public static function forgetConnection(QueueManager $queues, string $name): void
    {
        (function () use ($name): void {
            unset($this->connections[$name]);
        })->call($queues);
    }

    /** A command that has another worker than $stock keeps that. */
    public static function replaceWorker(WorkCommand $command, object $stock, object $worker): void
    {
        (fn () => $this->worker = $this->worker === $stock ? $worker : $this->worker)->call($command);
    }

    public static function replaceLimiter(ThrottlesExceptions $middleware, object $limiter): void
    {
        (fn () => $this->limiter = $limiter)->call($middleware);
    }

    /** The name of a job's unique lock. Not every Laravel has a public method for it. */
    public static function uniqueKeyOf(object $job): string
    {
        return (fn (): string => $this->getKey($job))->call(app(UniqueLock::class));
    }

    /** Null for a cache that is no store of config/cache.php. */
    public static function nameOfStore(?object $cache): ?string
    {
        return (string) array_search($cache, (fn (): array => $this->stores ?? [])->call(app('cache')), true) ?: null;
    }

    /** The database connection of a lock that is a row, or null. */
    public static function connectionOf(object $lock): ?ConnectionInterface
    {
        return $lock instanceof DatabaseLock ? (fn (): mixed => $this->connection)->call($lock) : null;
    }

    /** Null if the lock is free. Laravel 10 has no public method for that. */
    public static function holderOf(Lock $lock): ?string
    {
        // @mago-expect analysis:method-access-on-null the closure is bound to the lock
        $holder = $lock instanceof FileLock
            ? self::holderInFile((fn (): string => $this->store->path($this->name))->call($lock))
            : (fn (): mixed => $this->getCurrentOwner())->call($lock);

        return (string) $holder ?: null;
    }

    public static function setOwner(Lock $lock, string $owner): void
    {
        // @mago-expect analysis:non-existent-property the closure is bound to the lock
        (fn (): string => $this->owner = $owner)->call($lock);
    }

    /** @return array<object> those that the manager has made so far */
    public static function guardsOf(object $auth): array
    {
        return (fn (): array => $this->guards ?? [])->call($auth);
    }

    public static function callbackOf(CallbackEvent $task): mixed
    {
        return (fn (): mixed => $this->callback)->call($task);
    }

    public static function prependAfterCallback(Event $task, Closure $callback): void
    {
        // @mago-expect analysis:invalid-array-element the closure is bound to the task
        (fn () => $this->afterCallbacks = [$callback, ...$this->afterCallbacks])->call($task);
    }

    public static function sleepIsFaked(): bool
    {
        return Closure::bind(static fn (): bool => Sleep::$fake ?? false, null, Sleep::class)();
    }

    /** Laravel's own read would delete a file that another process has just made, and both would have the lock. */
    private static function holderInFile(string $path): mixed
    {
        $text = (string) @file_get_contents($path);
        $isTaken = (int) substr($text, 0, 10) > now()->getTimestamp(); // it begins with the time of its end

        return $isTaken ? @unserialize(substr($text, 10), ['allowed_classes' => false]) : null;
    }
}
