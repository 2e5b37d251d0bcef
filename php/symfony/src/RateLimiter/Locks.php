<?php

declare(strict_types=1);

namespace Pogod\Symfony\RateLimiter;

use Pogod\Symfony\Lock\Folder;
use Pogod\Symfony\Lock\Store;
use Symfony\Component\Lock\LockFactory;
use Symfony\Component\Lock\SharedLockInterface;

/**
 * The locks around a limiter's hits. With Symfony's time to live, each hit would write a refresh, and a killed process
 * would stop the limiter for five minutes.
 *
 * @internal
 */
final class Locks extends LockFactory
{
    /** Long enough for a read and a write that wait for an election. */
    private const SECONDS = 15.0;

    public function __construct(Folder $folder)
    {
        parent::__construct(new Store($folder, self::SECONDS));
    }

    public function createLock(string $resource, ?float $ttl = null, bool $autoRelease = true): SharedLockInterface
    {
        return parent::createLock($resource, $ttl, $autoRelease);
    }
}
