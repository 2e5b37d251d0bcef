<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

use Closure;
use Illuminate\Bus\DebounceLock;
use Illuminate\Bus\UniqueLock;
use Illuminate\Contracts\Cache\LockProvider;
use Illuminate\Contracts\Container\Container;
use Illuminate\Contracts\Queue\ShouldBeUnique;
use Illuminate\Database\Connection;
use Illuminate\Events\CallQueuedListener;
use Pogod\Answers\Answer;
use Pogod\Laravel\Current\StepWatch;
use Pogod\Laravel\Framework\Internals;
use Pogod\Laravel\PogodException;
use Pogod\Scopes\Scope;
use Pogod\Scopes\Scopes;
use Throwable;

/**
 * The lock that Laravel takes for a unique or debounced job before it pushes the job. A lock without its job would
 * silently drop other jobs, so it stays for long only if the push has stored the job.
 *
 * @internal
 */
final class DispatchLock
{
    /** For an empty owner, Laravel would force the release. */
    private const NO_OWNER = 'pogod:nobody';

    private bool $pending;
    private bool $freesInDoubt = false;

    /** Null if the job has no unique lock, or if that was not seen. */
    private readonly ?UniqueClaim $claim;

    /** Takes the mark of a provisional debounce token away. */
    private ?Closure $unmarkToken = null;

    public function __construct(private readonly Container $container, public readonly mixed $job)
    {
        $isUnique = $this->holdsUniqueLock();
        $this->claim = $isUnique ? UniqueLocks::claimOf($job) : null;

        // The lock that a standby has met is another dispatch's.
        $this->pending = $isUnique ? $this->standby() === null : !empty($job->debounceOwner);
    }

    /**
     * Laravel drops a push that waits for a commit: at a rollback, and when an earlier callback throws. Unless the
     * lock's owner is known, the lock may be that of another job, and stays.
     */
    public function __destruct()
    {
        if ($this->freesInDoubt || $this->isOwn()) {
            $this->free();
        }
    }

    /** @param Closure(): string $push returns the job's id, or throws a refusal */
    public function handOver(Closure $push): string
    {
        try {
            $id = $push();
        } catch (Throwable $e) {
            $e instanceof PogodException ? $this->settle(Answer::behind($e)) : $this->free();

            throw $e;
        }
        $this->keep();

        return $id;
    }

    /** Takes the answer to the push. If another job may have its key, none would free the lock, so it is freed now. */
    public function settle(Answer $answer, bool $hasKey = false): void
    {
        $mayBeDuplicate = $answer->isDuplicate || ($hasKey && $answer->id === '');

        match (true) {
            $answer->isAccepted() && !$mayBeDuplicate => $this->keep(),
            $answer->mayHaveTakenPlace() && !$this->freesInDoubt => $this->shorten(),
            default => $this->free(),
        };
    }

    /** For a job that may not exist. A second run is better than none for ever. */
    public function shorten(): void
    {
        if ($this->claim === null) {
            $this->isOwn() ? $this->free() : $this->keep();
        } elseif ($this->pending) {
            rescue($this->claim->shorten(...));
            $this->keep();
        }
    }

    /** Call it before the push, which a step, a transaction or a block may make later, or never. */
    public function beforePush(): void
    {
        if (!$this->claim?->isTakenHere && $this->holdsUniqueLock()) {
            StepWatch::ofRunningStep()?->note($this->job, $this->owner());
        }
        if (!empty($this->job->debounceOwner) && PushWait::of($this->job) !== null) {
            $this->unmarkToken = (new Debounce($this->job))->mark();
        }
    }

    public function standby(): ?Standby
    {
        return $this->claim?->standby();
    }

    /** Null unless the push is to take the lock. */
    public function carried(): ?CarriedLock
    {
        return $this->claim?->carried();
    }

    /** For a push that could not take the lock. False: the job is a duplicate. It may have become a standby. */
    public function takeAfterAll(): bool
    {
        return (bool) $this->claim?->takeAfterAll($this->job);
    }

    /** Adds to the job's payload what a worker needs to know of its lock. */
    public function describeIn(string $payload): string
    {
        return $this->claim?->describeIn($payload, $this->job) ?? $payload;
    }

    /** Frees the lock if the push is dropped, also where Laravel has noted no owner, or if its outcome is unknown. */
    public function freeInDoubt(): void
    {
        $this->freesInDoubt = true;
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

        return !$store instanceof LockProvider || Internals::connectionOf($store->lock('')) !== $connection;
    }

    /** Leaves the lock to its job. If a scope holds the push, the lock is freed when that is dropped. */
    public function follow(?Scope $scope): void
    {
        if (!$this->pending) {
            return;
        }
        $this->pending = false;

        $scope?->onDropped($this->release(...));
        $scope ? $scope->onKept($this->confirm(...)) : $this->confirm();
    }

    /** Is follow() for a push that has been made, or that the running step holds. */
    public function keep(): void
    {
        $this->follow($this->isOwn() ? Scopes::step() : null);
    }

    /** Does nothing once the lock is the job's. */
    public function free(): void
    {
        if ($this->pending) {
            $this->pending = false;
            $this->release();
        }
    }

    /**
     * Is free() for a dispatch that throws. A newer Laravel then releases the lock by the owner in the job, and a
     * standby has that of another dispatch. Any other job keeps its owner: the driver "failover" may still queue it.
     */
    public function abandon(): void
    {
        $this->free();
        if ($this->standby() !== null && !empty($this->job->uniqueLockOwner)) {
            $this->job->uniqueLockOwner = self::NO_OWNER;
        }
    }

    private function confirm(): void
    {
        $this->claim?->confirm();
        $this->unmarkToken?->__invoke();
    }

    /** An error of the cache is reported: it must not hide the push's. */
    private function release(): void
    {
        if ($this->claim) {
            rescue($this->claim->release(...));
        } elseif ($this->holdsUniqueLock()) {
            rescue(fn () => $this->container->make(UniqueLock::class)->release($this->job));
        }

        if (!empty($this->job->debounceOwner) && class_exists(DebounceLock::class)) {
            rescue(function (): void {
                $this->container->make(DebounceLock::class)->release($this->job, $this->job->debounceOwner);
                $this->unmarkToken?->__invoke();
            });
        }
    }

    /** That of the unique lock, or null if it is not known. */
    private function owner(): ?string
    {
        return $this->claim?->owner() ?? ($this->job->uniqueLockOwner ?? '') ?: null;
    }

    private function isOwn(): bool
    {
        return $this->owner() !== null || !empty($this->job->debounceOwner);
    }

    /** Chains, batches and Queue::push() take no lock. Where Laravel notes the owner, another job's lock is spared. */
    private function holdsUniqueLock(): bool
    {
        $job = $this->job;
        // @mago-expect analysis:non-existent-property later versions of Laravel have it
        $unique = $job instanceof ShouldBeUnique
            || ($job instanceof CallQueuedListener && !empty($job->shouldBeUnique));

        return $unique && !(property_exists($job, 'uniqueLockOwner') && empty($job->uniqueLockOwner));
    }
}
