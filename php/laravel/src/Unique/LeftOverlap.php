<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

use Illuminate\Cache\Lock;
use Illuminate\Contracts\Cache\Store;
use Illuminate\Queue\Middleware\WithoutOverlapping;
use Pogod\Laravel\Current\CurrentJob;
use Pogod\Laravel\Framework\Internals;
use Pogod\Laravel\Payload\RawPayload;

/**
 * Frees the lock of WithoutOverlapping that a killed attempt has left, in any store. Its owner names that attempt.
 *
 * @internal
 */
final class LeftOverlap
{
    /** Call it before the lock is taken. */
    public static function stamp(Lock $lock, CurrentJob $job): void
    {
        Internals::setOwner($lock, "{$lock->owner()}/{$job->getJobId()}/{$job->attempts()}/");
    }

    public static function freeIfKilled(Store $store, string $name, ?string $holder, CurrentJob $job): void
    {
        if (self::wasKilled(self::attemptOf($holder, $job), $job)) {
            // @mago-expect analysis:non-existent-method the store has given a lock before
            $store->restoreLock($name, $holder)->release();
        }
    }

    /** For a job that fails without its middleware, or whose process ends next. */
    public static function freeAll(CurrentJob $job): void
    {
        $command = RawPayload::command($job->payload());
        $own = $command && method_exists($command, 'middleware') ? $command->middleware() : [];
        $all = collect($own)->concat($command->middleware ?? []);

        foreach ($all->whereInstanceOf(WithoutOverlapping::class) as $one) {
            $store = app('cache.store')->getStore();
            $name = $one->getLockKey($command);
            $holder = Internals::holderOf($store->lock($name));
            $attempt = self::attemptOf($holder, $job);
            if ($attempt === $job->attempts() || self::wasKilled($attempt, $job)) {
                $store->restoreLock($name, $holder)->release();
            }
        }
    }

    private static function attemptOf(?string $holder, CurrentJob $job): ?int
    {
        return preg_match("~/{$job->getJobId()}/(\d+)/~", (string) $holder, $found) === 1 ? (int) $found[1] : null;
    }

    /** An attempt that has released its job may still run. So does a later one, if this one has been frozen. */
    private static function wasKilled(?int $attempt, CurrentJob $job): bool
    {
        return $attempt !== null
            && $attempt < $job->attempts()
            && ($job->previousAttempt($job->attempts() - $attempt)['outcome'] ?? null) !== 'released';
    }
}
