<?php

declare(strict_types=1);

namespace Pogod\Laravel\Cache;

use Illuminate\Cache\Lock;
use Pogod\Scopes\Scopes;

/**
 * The locks that pushes of this process are about to take.
 *
 * @internal
 */
final class LocksUnderWay
{
    /** @var array<string, string> their owners, by pogod's names */
    private static array $owners = [];

    public static function add(PogodLock $lock): void
    {
        self::$owners[$lock->key()] = (string) $lock->owner();
    }

    public static function remove(PogodLock $lock): void
    {
        if ((self::$owners[$lock->key()] ?? null) === $lock->owner()) {
            unset(self::$owners[$lock->key()]);
        }
    }

    public static function has(PogodLock $lock): bool
    {
        return isset(self::$owners[$lock->key()]);
    }

    /** Sends a lock's push if together() holds it, for a call that must find the lock taken. */
    public static function flush(Lock $lock): void
    {
        if ($lock instanceof PogodLock && self::has($lock)) {
            Scopes::flush();
        }
    }
}
