<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Closure;
use Illuminate\Bus\DebounceLock;
use Illuminate\Bus\UniqueLock;
use Illuminate\Contracts\Container\Container;
use Illuminate\Contracts\Queue\ShouldBeUnique;
use Illuminate\Database\Connection;
use Illuminate\Events\CallQueuedListener;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Steps\ChildLocks;
use Throwable;

/**
 * The lock that Laravel takes for a unique or debounced job before it pushes the job. A lock without its job would
 * silently drop other jobs, so it is freed unless the push may have stored something.
 *
 * @internal
 */
final class DispatchLock
{
    private bool $pending;
    private bool $freesInDoubt = false;

    /** Null if the job has no unique lock, or if that was not seen. */
    private readonly ?UniqueClaim $claim;

    /** Takes the mark of a provisional debounce token away. */
    private ?Closure $unmarkToken = null;

    public function __construct(private readonly Container $container, private readonly mixed $job)
    {
        $this->claim = $this->holdsUniqueLock() ? UniqueLocks::claimOf($job) : null;
        $this->pending = !$this->isOfStandby(); // that lock is another dispatch's
    }

    /**
     * Laravel drops a push that waits for a commit: at a rollback, and when an earlier callback throws. Unless the
     * lock's owner is known, the lock may be that of another job, and stays.
     */
    public function __destruct()
    {
        $isOwn = $this->claim || !empty($this->job->uniqueLockOwner) || !empty($this->job->debounceOwner);
        if ($this->freesInDoubt || $isOwn) {
            $this->free();
        }
    }

    /**
     * Makes a push, and leaves the locks to its jobs if they may have been stored.
     *
     * @template T
     * @param list<self> $locks
     * @param Closure(): T $push
     * @return T
     */
    public static function handOver(array $locks, Closure $push): mixed
    {
        try {
            $result = $push();
        } catch (Throwable $e) {
            $mayBeStored = $e instanceof PogodException && $e->mayHaveTakenPlace();
            foreach ($locks as $lock) {
                $mayBeStored ? $lock->keep() : $lock->free();
            }

            throw $e;
        }

        foreach ($locks as $lock) {
            $lock->keep();
        }

        return $result;
    }

    /** Call it before the push, which a step, a transaction or a block may make later, or never. */
    public function beforePush(): void
    {
        if ($this->claim === null && $this->holdsUniqueLock()) {
            ChildLocks::noteHeldBy($this->job, ($this->job->uniqueLockOwner ?? '') ?: null);
        }
        if (!empty($this->job->debounceOwner) && Detour::waitOf($this->job) !== null) {
            $this->unmarkToken = (new Debounce($this->job))->mark();
        }
    }

    public function isOfStandby(): bool
    {
        return $this->claim?->standby() !== null;
    }

    /** Adds to the job's payload what a worker needs to know of its lock. */
    public function describeIn(string $payload): string
    {
        return $this->claim?->describeIn($payload) ?? $payload;
    }

    /** Frees the lock if the push is dropped, also where Laravel has noted no owner, or if its outcome is unknown. */
    public function freeInDoubt(): void
    {
        $this->freesInDoubt = true;
    }

    /** The push has failed, but its job may be stored. */
    public function doubt(): void
    {
        $this->freesInDoubt ? $this->free() : $this->keep();
    }

    /** False if there is no lock, or if it is a row of that connection. After a rollback that row is another job's. */
    public function outlivesRollbackOf(Connection $connection): bool
    {
        if (!empty($this->job->debounceOwner)) {
            return true;
        }
        if (!$this->holdsUniqueLock()) {
            return false;
        }

        $cache = method_exists($this->job, 'uniqueVia') ? $this->job->uniqueVia() : null;
        $store = ($cache ?? $this->container->make('cache.store'))->getStore();

        return UniqueLocks::connectionOf($store) !== $connection;
    }

    /** Leaves the lock to its job. */
    public function keep(): void
    {
        if (!$this->pending) {
            return;
        }
        $this->pending = false;

        if ($this->claim) {
            ChildLocks::whenKept($this->claim->confirm(...));
        }
        if ($this->unmarkToken) {
            ChildLocks::whenKept($this->unmarkToken);
        }
    }

    /** Does nothing once the lock is the job's. An error of the cache is reported: it must not hide the push's. */
    public function free(): void
    {
        if (!$this->pending) {
            return;
        }
        $this->pending = false;

        if ($this->claim) {
            rescue($this->claim->release(...));
        } elseif ($this->holdsUniqueLock()) {
            rescue(fn () => $this->container->make(UniqueLock::class)->release($this->job));
        }

        $owner = is_object($this->job) ? $this->job->debounceOwner ?? '' : '';
        if ($owner !== '' && class_exists(DebounceLock::class)) {
            rescue(function () use ($owner): void {
                $this->container->make(DebounceLock::class)->release($this->job, $owner);
                $this->unmarkToken?->__invoke();
            });
        }
    }

    /** Chains, batches and Queue::push() take no lock. Where Laravel notes the owner, another job's lock is spared. */
    private function holdsUniqueLock(): bool
    {
        $job = $this->job;
        $unique = $job instanceof ShouldBeUnique
            || ($job instanceof CallQueuedListener && !empty($job->shouldBeUnique));

        return $unique && !(property_exists($job, 'uniqueLockOwner') && empty($job->uniqueLockOwner));
    }
}
