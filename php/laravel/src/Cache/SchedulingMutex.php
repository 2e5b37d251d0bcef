<?php

declare(strict_types=1);

namespace Pogod\Laravel\Cache;

use DateTimeInterface;
use Illuminate\Console\Scheduling\CacheSchedulingMutex;
use Illuminate\Console\Scheduling\Event;

/**
 * The mutex of onOneServer() for the versions of Laravel that make it a value. As such it might be local to a machine,
 * and cache:clear would free it. In pogod's stores it is a lock, as in later versions.
 *
 * @internal
 */
final class SchedulingMutex extends CacheSchedulingMutex
{
    private const SECONDS = 3600;

    /** Returns the mutex that is to be used in place of the container's. */
    public static function replace(object $stock): object
    {
        $usesValues = $stock::class === CacheSchedulingMutex::class && !method_exists($stock, 'shouldUseLocks');

        // @mago-expect analysis:possibly-null-argument null is Laravel's default store
        return $usesValues ? (new self($stock->cache))->useStore($stock->store) : $stock;
    }

    public function create(Event $event, DateTimeInterface $time): bool
    {
        return $this->lock($event, $time)?->acquire() ?? parent::create($event, $time);
    }

    public function exists(Event $event, DateTimeInterface $time): bool
    {
        return $this->lock($event, $time)?->isLocked() ?? parent::exists($event, $time);
    }

    private function lock(Event $event, DateTimeInterface $time): ?PogodLock
    {
        $store = $this->cache->store($this->store)->getStore();

        // @mago-expect analysis:less-specific-return-statement both stores with that interface make such locks
        return $store instanceof HasPogodLocks
            ? $store->lock($event->mutexName() . $time->format('Hi'), self::SECONDS)
            : null;
    }
}
