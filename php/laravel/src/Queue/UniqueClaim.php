<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Cache\DatabaseStore;
use Illuminate\Cache\Lock;
use Illuminate\Contracts\Cache\Store;
use Pogod\Laravel\Steps\Destination;
use Pogod\Pushes\WhenFreed;
use Throwable;

/**
 * The lock of one dispatch of a unique job.
 *
 * While its push waits for a commit or in together(), a rollback or a kill may yet take the job away. For that time
 * the lock is marked as provisional, by a second lock in the same store. Another process that meets a provisional lock
 * joins it: it pushes its own job too. Both jobs have the lock's owner as their unique key, so the node keeps one.
 *
 * @internal
 */
final class UniqueClaim
{
    private const KEY = 'unique-lock:';
    private const MARK = 'pogod:provisional:';

    /** How often the lock may change hands while a dispatch looks at it. */
    private const MOST_LOOKS = 5;

    /** @var array<string, true> the owners of the provisional locks of this process */
    private static array $provisional = [];

    /** Takes the mark away. */
    private ?WhenFreed $mark = null;

    private bool $needsKey = false;

    /** The owner of the provisional lock that this dispatch has joined. */
    private ?string $joined = null;

    /** @param mixed $seconds how long the lock lasts */
    public function __construct(
        private readonly Store $store,
        private readonly Lock $lock,
        private readonly mixed $seconds,
    ) {
    }

    public static function isKey(mixed $uniqueKey): bool
    {
        return is_string($uniqueKey) && str_starts_with($uniqueKey, self::KEY);
    }

    /** False: the dispatch is a duplicate. */
    public function take(object $job): bool
    {
        if ($this->isPartOfTransaction()) {
            return (bool) $this->lock->get();
        }

        $willWait = Detour::mayHoldPush() && Destination::isPogod($job);
        for ($looks = 0; $looks < self::MOST_LOOKS; $looks++) {
            if ($willWait ? $this->takeProvisionally() : $this->lock->get()) {
                return true;
            }

            $holder = self::holderOf($this->lock);
            if ($holder !== null && self::holderOf($this->markOf($holder)) !== null) {
                return $this->join($holder, $job);
            }
            // A rollback frees the lock before its mark. So a lock that has outlived its mark has a job.
            if ($holder !== null && self::holderOf($this->lock) === $holder) {
                return false;
            }
        }

        return false;
    }

    public function owner(): string
    {
        return $this->joined ?? (string) $this->lock->owner();
    }

    public function hasJoined(): bool
    {
        return $this->joined !== null;
    }

    /** The unique key that its push needs, or null. */
    public function key(): ?string
    {
        return $this->needsKey ? self::KEY . $this->owner() : null;
    }

    /** The job is stored. */
    public function confirm(): void
    {
        $this->mark = null;
    }

    public function release(): void
    {
        $this->lock->release();
        $this->mark = null;
    }

    /** Null if the lock is free. Laravel 10 has no public method for that. */
    public static function holderOf(Lock $lock): ?string
    {
        return (string) (fn (): mixed => $this->getCurrentOwner())->call($lock) ?: null;
    }

    /** The mark comes first, so that no other process sees the lock without it. Most duplicates are spared the mark. */
    private function takeProvisionally(): bool
    {
        $mark = self::holderOf($this->lock) === null ? $this->setMark() : null;
        if (!$this->lock->get()) {
            return false;
        }

        $this->mark = $mark ?? $this->setMark();
        $this->needsKey = true;

        return true;
    }

    private function setMark(): WhenFreed
    {
        $owner = $this->owner();
        $mark = $this->markOf($owner);
        $mark->get();
        self::$provisional[$owner] = true;

        return new WhenFreed(static function () use ($mark, $owner): void {
            unset(self::$provisional[$owner]);
            try {
                $mark->release();
            } catch (Throwable) {
                // While the mark stays, the node drops the duplicates.
            }
        });
    }

    /** The job of a lock of this process is pushed or undone together with this one. */
    private function join(string $holder, object $job): bool
    {
        if (isset(self::$provisional[$holder]) || !Destination::isPogod($job)) {
            return false;
        }

        $this->joined = $holder;
        $this->needsKey = true;

        return true;
    }

    private function markOf(string $owner): Lock
    {
        return $this->store->lock(self::MARK . $owner, $this->seconds);
    }

    /** Such a lock is a row that no other process sees before the commit. */
    private function isPartOfTransaction(): bool
    {
        return $this->store instanceof DatabaseStore
            && (fn () => $this->lockConnection ?? $this->connection)->call($this->store)->transactionLevel() > 0;
    }
}
