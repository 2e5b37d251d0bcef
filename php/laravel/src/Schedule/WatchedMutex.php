<?php

declare(strict_types=1);

namespace Pogod\Laravel\Schedule;

use Illuminate\Console\Scheduling\CacheEventMutex;
use Illuminate\Console\Scheduling\Event;
use Illuminate\Contracts\Cache\Lock;
use Illuminate\Contracts\Cache\LockProvider;
use Illuminate\Support\Facades\Cache;

/**
 * Laravel's mutex of one task, which is also released when the task is cut off.
 *
 * Each lock is taken under an ExitWatch that notes its owner. So the release comes after the task's last process, and
 * cannot free a lock that another run has taken since.
 *
 * @internal
 */
final class WatchedMutex extends CacheEventMutex
{
    private ?ExitWatch $watch = null;
    private bool $wasTaken = false;

    /** Gives a task such a mutex, unless the application has its own kind, or the cache has no locks. */
    public static function attachTo(Event $task): void
    {
        $usual = $task->mutex;
        if (!$task->withoutOverlapping || $usual::class !== CacheEventMutex::class) {
            return;
        }

        $mutex = new self($usual->cache);
        $mutex->store = $usual->store;
        $task->mutex = $mutex;
    }

    /** Releases the mutexes of this machine's tasks that were cut off. */
    public static function releaseAbandoned(): void
    {
        ExitWatch::sweep(static function (string $note): void {
            [$store, $name, $owner] = json_decode($note, flags: JSON_THROW_ON_ERROR);
            // @mago-expect analysis:non-existent-method only a store with locks leaves a note
            Cache::store($store)->getStore()->restoreLock($name, $owner)->release();
        });
    }

    public function create(Event $event): bool
    {
        $lock = $this->watchedLock($event);
        if ($lock === null) {
            return parent::create($event);
        }

        if (!$acquired = $lock->get()) {
            $this->endWatch();
        }

        return $acquired;
    }

    /** Laravel finds that out by taking the lock for a moment, in which the run may be cut off too. */
    public function exists(Event $event): bool
    {
        $lock = $this->watchedLock($event);
        if ($lock === null) {
            return parent::exists($event);
        }

        $free = $lock->get(static fn (): bool => true);
        $this->endWatch();

        return $this->wasTaken = !$free;
    }

    /** Whether exists() has found the mutex taken since this was last asked. */
    public function wasTaken(): bool
    {
        [$wasTaken, $this->wasTaken] = [$this->wasTaken, false];

        return $wasTaken;
    }

    public function forget(Event $event): void
    {
        parent::forget($event);
        $this->endWatch();
    }

    /** Called when this process is done with the task, which may go on in the background. */
    public function handOver(): void
    {
        $this->watch?->handOver();
        $this->watch = null;
    }

    /** Returns the task's lock, not taken yet, or null if it cannot be watched. */
    private function watchedLock(Event $task): ?Lock
    {
        $store = $this->cache->store($this->store)->getStore();
        if (!$store instanceof LockProvider || !$this->shouldUseLocks($store)) {
            return null;
        }

        $lock = $store->lock($task->mutexName(), $task->expiresAt * 60);
        $note = json_encode([$this->store, $task->mutexName(), $lock->owner()], JSON_THROW_ON_ERROR);
        $this->watch = rescue(static fn (): ExitWatch => ExitWatch::begin($note));

        return $lock;
    }

    private function endWatch(): void
    {
        $this->watch?->end();
        $this->watch = null;
    }
}
