<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

use Illuminate\Cache\Lock;
use Illuminate\Contracts\Cache\Store;
use Pogod\Laravel\Framework\Internals;
use Pogod\Laravel\Node;
use Pogod\Node\LastRestore;

/**
 * Frees a job's lock if it is older than pogod's last restore, which may have lost that job. If the job is still
 * there, one duplicate runs. The lock's owner ends in its time, so that needs no further write in any store.
 *
 * @internal
 */
final class LockAge
{
    /** Call it before the lock is taken. The time is the real one, also in a test that travels. */
    public static function stamp(Lock $lock): void
    {
        Internals::setOwner($lock, sprintf('%s@%d', $lock->owner(), microtime(true) * 1000));
    }

    /** In unix milliseconds. A lock without a time counts as old. */
    public static function takenAt(string $owner): int
    {
        return (int) substr((string) strrchr($owner, '@'), 1);
    }

    public static function freeIfBeforeRestore(Store $store, string $name, ?string $holder): void
    {
        if ($holder !== null && self::isBeforeRestore(self::takenAt($holder))) {
            // @mago-expect analysis:non-existent-method the store has given a lock before
            $store->restoreLock($name, $holder)->release();
        }
    }

    /** Is freeIfBeforeRestore() for a lock that Laravel takes next, without a look at its holder. */
    public static function makeWayFor(Lock $lock, Store $store, string $name): void
    {
        self::freeIfBeforeRestore($store, $name, Internals::holderOf($lock));
    }

    public static function isBeforeRestore(int $unixMilliseconds): bool
    {
        return $unixMilliseconds < LastRestore::at(Node::gateway());
    }
}
