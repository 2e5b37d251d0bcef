<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Bus\UniqueLock;
use Illuminate\Cache\Repository;
use Pogod\Laravel\Caller;
use Pogod\Laravel\Connections;
use Pogod\Laravel\Outbox\Outboxes;
use Pogod\Laravel\Steps\ChildLocks;
use Pogod\Pushes\Claim;
use WeakMap;

/**
 * Sees the lock of each unique job before Laravel takes it, in any cache store. Laravel has no event for that, but a
 * cache passes lock() to a macro of that name. If the application has its own, no lock is seen.
 *
 * @internal
 */
final class UniqueLocks
{
    public const PREFIX = 'laravel_unique_job:';

    /** @var WeakMap<object, array{object, string, object}>|null for each job: the store, the name and the lock */
    private static ?WeakMap $seen = null;

    public static function watch(): void
    {
        if (!Repository::hasMacro('lock')) {
            Repository::macro('lock', function (mixed ...$arguments): mixed {
                return UniqueLocks::see($this, $arguments[0] ?? null, $this->getStore()->lock(...$arguments));
            });
        }
    }

    /** Returns the lock that Laravel is to use. */
    public static function see(Repository $cache, mixed $name, mixed $lock): mixed
    {
        $isUnique = is_string($name) && str_starts_with($name, self::PREFIX);
        $job = $isUnique ? Caller::argumentOf(UniqueLock::class, 'acquire') : null;
        if (!is_object($job)) {
            return $lock;
        }

        // A commit that has failed may still have this lock.
        Connections::forgetFailedCommits();
        app(Outboxes::class)->catchUp();

        $lock = ChildLocks::beforeTaking($job, $lock);
        self::$seen ??= new WeakMap();
        self::$seen[$job] = [$cache->getStore(), $name, $lock];

        return $lock;
    }

    /** Null unless a lock was seen for the job since its last push. */
    public static function claimOf(object $job): ?Claim
    {
        if (!isset(self::$seen[$job])) {
            return null;
        }
        [$store, $name, $lock] = self::$seen[$job];
        unset(self::$seen[$job]);

        return new Claim(
            isset($job->batchId) ? null : spl_object_id($store) . " {$store->getPrefix()} $name", // a batch counts it
            release: static fn (): bool => $lock->release() !== false,
            take: static fn (): bool => (bool) $lock->get(),
        );
    }
}
