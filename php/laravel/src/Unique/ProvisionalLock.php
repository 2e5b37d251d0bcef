<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

use Illuminate\Cache\Lock;
use Illuminate\Contracts\Cache\Store;
use Pogod\Laravel\Framework\Internals;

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

    /** With the owner, this is the name of the fact that a lock is provisional. */
    public const MARKS = 'pogod:provisional:';

    /** @param string $owner that of the unique job's lock */
    public function __construct(private readonly Store $store, public readonly string $owner)
    {
    }

    public function begin(): void
    {
        $this->fact('provisional', (string) now()->getTimestamp())->get();
    }

    /** The unix time of the dispatch, or null if the lock is not provisional. */
    public function since(): ?string
    {
        return Internals::holderOf($this->fact('provisional'));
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
        return Internals::holderOf($this->fact('standbys')) !== null;
    }

    /** The standby that runs in the place of the job, or null. */
    public function heir(): ?string
    {
        return Internals::holderOf($this->fact('heir'));
    }

    /** False: another standby was quicker. */
    public function makeHeir(string $uuid): bool
    {
        return (bool) $this->fact('heir', $uuid)->get();
    }

    private function fact(string $name, ?string $value = null): Lock
    {
        // @mago-expect analysis:non-existent-method the store has given a lock before
        return $this->store->lock("pogod:$name:$this->owner", self::KEPT_FOR, $value);
    }
}
