<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

use Illuminate\Cache\FileLock;
use Illuminate\Cache\Lock;
use Illuminate\Contracts\Cache\Store;

/**
 * What is known of the dispatch that holds a unique job's lock, while a rollback or a kill may yet take its job away.
 * Each fact is a lock in the same store, because a store's values may be part of that very transaction.
 *
 * @internal
 */
final class ProvisionalLock
{
    /** Seconds for which the facts outlive a kill. */
    public const KEPT_FOR = 30 * 86400;

    /** @param string $owner that of the unique job's lock */
    public function __construct(private readonly Store $store, public readonly string $owner)
    {
    }

    /** Null if the lock is free. Laravel 10 has no public method for that. */
    public static function holderOf(Lock $lock): ?string
    {
        // @mago-expect analysis:non-existent-method(2),non-existent-property the closures are bound to the lock
        $holder = $lock instanceof FileLock
            ? self::holderInFile((fn (): string => $this->store->path($this->name))->call($lock))
            : (fn (): mixed => $this->getCurrentOwner())->call($lock);

        return (string) $holder ?: null;
    }

    public function begin(): void
    {
        $this->fact('provisional', (string) now()->getTimestamp())->get();
    }

    /** The unix time of the dispatch, or null if the lock is not provisional. */
    public function since(): ?string
    {
        return self::holderOf($this->fact('provisional'));
    }

    /** If its job is not stored, free the unique lock first. So a lock that is taken and not provisional has a job. */
    public function end(): void
    {
        $this->fact('provisional')->forceRelease();
    }

    /** Tells the standbys that the job is stored. */
    public function confirm(): void
    {
        $this->end(); // so that no more come
        if ($this->hasStandbys()) {
            $this->fact('standbys')->forceRelease();
        }
    }

    /** False: the lock is no longer provisional. */
    public function addStandby(): bool
    {
        $this->fact('standbys')->get();

        return $this->since() !== null;
    }

    public function hasStandbys(): bool
    {
        return self::holderOf($this->fact('standbys')) !== null;
    }

    /** The standby that runs in the place of the job, or null. */
    public function heir(): ?string
    {
        return self::holderOf($this->fact('heir'));
    }

    /** False: another standby was quicker. */
    public function makeHeir(string $uuid): bool
    {
        return (bool) $this->fact('heir', $uuid)->get();
    }

    /** Laravel's own read would delete a file that another process has just made, and both would have the lock. */
    private static function holderInFile(string $path): mixed
    {
        $text = (string) @file_get_contents($path);
        $isTaken = (int) substr($text, 0, 10) > now()->getTimestamp(); // it begins with the time of its end

        return $isTaken ? @unserialize(substr($text, 10), ['allowed_classes' => false]) : null;
    }

    private function fact(string $name, ?string $value = null): Lock
    {
        // @mago-expect analysis:non-existent-method the store has given a lock before
        return $this->store->lock("pogod:$name:$this->owner", self::KEPT_FOR, $value);
    }
}
