<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Bus\UniqueLock;
use Illuminate\Cache\DatabaseStore;
use Illuminate\Cache\Lock;
use Illuminate\Cache\NoLock;
use Illuminate\Cache\Repository;
use Illuminate\Contracts\Cache\Store;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Database\ConnectionInterface;
use Pogod\Laravel\Caller;
use Pogod\Laravel\Connections;
use Pogod\Laravel\Outbox\Outboxes;
use Pogod\Laravel\Steps\ChildLocks;
use WeakMap;

/**
 * Takes the lock of each unique job in Laravel's place, in any cache store. Laravel has no event before that, but a
 * cache passes lock() to a macro of that name. If the application has its own, no lock is seen.
 *
 * @internal
 */
final class UniqueLocks
{
    public const PREFIX = 'laravel_unique_job:';

    /** @var WeakMap<object, UniqueClaim>|null for each job that is yet to be pushed */
    private static ?WeakMap $claims = null;

    public static function watch(): void
    {
        if (Repository::hasMacro('lock')) {
            return;
        }

        Repository::macro('lock', function (mixed ...$arguments): mixed {
            $lock = $this->getStore()->lock(...$arguments);
            $name = $arguments[0] ?? null;
            $isUnique = $lock instanceof Lock && is_string($name) && str_starts_with($name, UniqueLocks::PREFIX);
            $job = $isUnique ? Caller::argumentOf(UniqueLock::class, 'acquire') : null;

            return $job instanceof ShouldQueue
                ? UniqueLocks::take($job, $this, $lock, $name, (int) ($arguments[1] ?? 0))
                : $lock;
        });
    }

    /** Returns a lock that only tells Laravel the outcome. */
    public static function take(object $job, Repository $cache, Lock $lock, string $name, int $seconds): Lock
    {
        // A commit that has failed may still have this lock.
        Connections::forgetFailedCommits();
        app(Outboxes::class)->catchUp();

        $claim = new UniqueClaim($cache, ChildLocks::beforeTaking($job, $lock), $name, $seconds);
        if (!$claim->take($job)) {
            return self::refusal();
        }

        self::$claims ??= new WeakMap();
        self::$claims[$job] = $claim;

        return new NoLock('', 0, $claim->owner());
    }

    /** Null unless a lock was taken for the job since its last push. */
    public static function claimOf(object $job): ?UniqueClaim
    {
        $claim = self::$claims[$job] ?? null;
        unset(self::$claims[$job]);

        return $claim;
    }

    /** Null for a cache that is no store of config/cache.php. */
    public static function nameOf(?object $cache): ?string
    {
        return (string) array_search($cache, (fn (): array => $this->stores ?? [])->call(app('cache')), true) ?: null;
    }

    /** The database connection on which a store has its locks, or null. */
    public static function connectionOf(Store $store): ?ConnectionInterface
    {
        return $store instanceof DatabaseStore
            ? (fn (): ConnectionInterface => $this->lockConnection ?? $this->connection)->call($store)
            : null;
    }

    private static function refusal(): Lock
    {
        return new class ('', 0) extends NoLock {
            public function acquire(): bool
            {
                return false;
            }
        };
    }
}
