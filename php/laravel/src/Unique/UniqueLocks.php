<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

use Illuminate\Cache\Lock;
use Illuminate\Cache\NoLock;
use Illuminate\Cache\Repository;
use Illuminate\Contracts\Queue\ShouldQueue;
use Pogod\Laravel\Cache\LocksUnderWay;
use Pogod\Laravel\Cache\OverlapLocks;
use Pogod\Laravel\Cache\PogodLock;
use Pogod\Laravel\Current\CurrentJob;
use Pogod\Laravel\Current\StepWatch;
use Pogod\Laravel\Framework\CacheKeys;
use Pogod\Laravel\Framework\Caller;
use Pogod\Laravel\Framework\Internals;
use Pogod\Laravel\Framework\Macros;
use Pogod\Laravel\Payload\Destination;
use Pogod\Laravel\Transactions\Databases;
use WeakMap;

/**
 * Takes the lock of a unique job that goes to pogod, in any cache store.
 *
 * @internal
 */
final class UniqueLocks
{
    /** @var WeakMap<object, UniqueClaim>|null for each job that is yet to be pushed */
    private static ?WeakMap $claims = null;

    public static function watch(): void
    {
        Macros::afterLocks(static function (Repository $cache, Lock $lock, string $name, mixed $seconds): Lock {
            if (Caller::guardsOverlap()) {
                self::guardOverlap($cache, $lock, $name);
            }
            $job = str_starts_with($name, CacheKeys::UNIQUE_LOCK) ? Caller::jobToLock() : null;

            return $job ? self::take($job, $cache, $lock, $name, (int) $seconds) : $lock;
        });
    }

    /** Returns a lock that only tells Laravel the outcome, or Laravel's own for a job that goes elsewhere. */
    private static function take(object $job, Repository $cache, Lock $lock, string $name, int $seconds): Lock
    {
        LockAge::stamp($lock);
        self::$claims ??= new WeakMap();
        if (!Destination::isPogod($job) || Caller::dispatchesAfterResponse()) {
            LocksUnderWay::flush($lock);
            self::$claims[$job] = new UniqueClaim($cache, $lock, $name, $seconds); // that driver may pass the job on
            StepWatch::ofRunningStep()?->spare((string) $lock->owner());

            return $lock;
        }

        Databases::forgetFailedCommits(); // such a commit may still have this lock
        $lock = StepWatch::ofRunningStep()?->beforeTaking($job, $lock) ?? $lock;
        $sight = Sight::of($lock);
        if ($sight === Sight::Duplicate) {
            return self::refusal();
        }
        if (!$job instanceof ShouldQueue) { // an event, for which Laravel pushes another object
            LockAge::makeWayFor($lock, $cache->getStore(), $name);

            return $lock;
        }

        $claim = new UniqueClaim($cache, $lock, $name, $seconds);
        if (!$claim->take($job, $sight)) {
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

    private static function guardOverlap(Repository $cache, Lock $lock, string $name): void
    {
        $job = Caller::now()->job;
        if ($job instanceof CurrentJob) {
            LeftOverlap::stamp($lock, $job);
        }
        LockAge::stamp($lock);
        OverlapLocks::note($lock);

        $endsWithJob = $lock instanceof PogodLock && str_starts_with($name, CacheKeys::OVERLAP_LOCK);
        if (!$endsWithJob && $job instanceof CurrentJob) {
            $holder = Internals::holderOf($lock);
            LockAge::freeIfBeforeRestore($cache->getStore(), $name, $holder);
            LeftOverlap::freeIfKilled($cache->getStore(), $name, $holder, $job);
        }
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
