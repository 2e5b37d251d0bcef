<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

use Illuminate\Bus\UniqueLock;
use Illuminate\Cache\DatabaseLock;
use Illuminate\Cache\Lock;
use Illuminate\Cache\NoLock;
use Illuminate\Cache\Repository;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Database\ConnectionInterface;
use Pogod\Laravel\Caller;
use Pogod\Laravel\Databases;
use Pogod\Laravel\Queue\OverlapLocks;
use Pogod\Laravel\Steps\Destination;
use Pogod\Laravel\Steps\StepLocks;
use WeakMap;

/**
 * Takes the lock of a unique job that goes to pogod, in any cache store. Laravel has no event before that, but a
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
            // @mago-expect analysis:non-existent-method,invalid-argument a macro is bound to the cache's Repository
            $lock = $this->getStore()->lock(...$arguments);
            if ($lock instanceof Lock && Caller::guardsOverlap()) {
                OverlapLocks::note($lock);
            }

            $name = $arguments[0] ?? null;
            $isUnique = $lock instanceof Lock && is_string($name) && str_starts_with($name, UniqueLocks::PREFIX);
            $job = $isUnique ? Caller::jobToLock() : null;

            return $job ? UniqueLocks::take($job, $this, $lock, $name, (int) ($arguments[1] ?? 0)) : $lock;
        });
    }

    /** Returns a lock that only tells Laravel the outcome, or Laravel's own for a job that goes elsewhere. */
    public static function take(object $job, Repository $cache, Lock $lock, string $name, int $seconds): Lock
    {
        self::$claims ??= new WeakMap();
        if (!Destination::isPogod($job) || Caller::dispatchesAfterResponse()) {
            self::$claims[$job] = new UniqueClaim($cache, $lock, $name, $seconds); // that driver may pass the job on
            StepLocks::ofRunningStep()?->spare((string) $lock->owner());

            return $lock;
        }

        Databases::forgetFailedCommits(); // such a commit may still have this lock
        $lock = StepLocks::ofRunningStep()?->beforeTaking($job, $lock) ?? $lock;
        if (!$job instanceof ShouldQueue) { // an event, for which Laravel pushes another object
            return $lock;
        }

        $claim = new UniqueClaim($cache, $lock, $name, $seconds);
        if (!$claim->take($job)) {
            return self::refusal();
        }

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

    /** The name of a job's lock. Not every Laravel has a public method for it. */
    public static function keyOf(object $job): string
    {
        // @mago-expect analysis:non-existent-method call() binds the closure to another object
        return (fn (): string => $this->getKey($job))->call(app(UniqueLock::class));
    }

    /** Null for a cache that is no store of config/cache.php. */
    public static function nameOf(?object $cache): ?string
    {
        // @mago-expect analysis:non-existent-property call() binds the closure to another object
        return (string) array_search($cache, (fn (): array => $this->stores ?? [])->call(app('cache')), true) ?: null;
    }

    /** The database connection of a lock that is a row, or null. */
    public static function connectionOf(object $lock): ?ConnectionInterface
    {
        // call() binds the closure to another object.
        // @mago-expect analysis:invalid-return-statement,non-existent-property
        return $lock instanceof DatabaseLock ? (fn (): ConnectionInterface => $this->connection)->call($lock) : null;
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
