<?php

declare(strict_types=1);

namespace Pogod\Laravel\Cache;

use Closure;
use Illuminate\Cache\Lock;
use Illuminate\Contracts\Cache\LockProvider;
use Illuminate\Contracts\Cache\LockTimeoutException;
use Illuminate\Database\Connection;
use Illuminate\Support\Sleep;
use Pogod\Answers\Clock;
use Pogod\Answers\Limits;
use Pogod\Laravel\Current\StepWatch;
use Pogod\Laravel\Framework\CacheKeys;
use Pogod\Laravel\Framework\Internals;
use Pogod\Laravel\Node;
use Pogod\Laravel\PogodException;

/** A lock of Cache::lock(). A call that pogod cannot answer throws PogodException. */
final class PogodLock extends Lock
{
    /** The longest wait of one call, in seconds. */
    private const MOST_WAIT = 86_400.0;

    /** pogod's name for it. */
    private readonly string $key;

    /** The caller has named the owner, so another process may hold the lock under that name. */
    private readonly bool $ownerIsShared;

    /** This object has had the lock, and may have it still. */
    private bool $taken = false;

    /** The node frees the lock when this job's handler has ended. */
    private bool $tied = false;

    /** The store whose lock of this name is released with this one. */
    private ?LockProvider $former = null;

    /** @internal */
    public function __construct(Names $names, mixed $name, mixed $seconds, mixed $owner = null)
    {
        parent::__construct((string) $name, $seconds, $owner);
        $this->key = $names->of($name);
        $this->ownerIsShared = $owner !== null;
    }

    /** @internal */
    public function succeeds(LockProvider $former): self
    {
        $this->former = $former;

        return $this;
    }

    /** @internal */
    public function key(): string
    {
        return $this->key;
    }

    /**
     * @param string $marks what the names of the locks begin with that mark an owner
     *
     * @return array<string, mixed> as from pogo_lock_look
     *
     * @internal
     */
    public function look(string $marks): array
    {
        return Node::store()->look($this->key, Names::folderOf($this->key) . $marks);
    }

    /**
     * @return array{name: string, owner: string, ttl: float} the option with which a push takes it
     *
     * @internal
     */
    public function asOption(): array
    {
        return ['name' => $this->key, 'owner' => Names::owner($this->owner), 'ttl' => Limits::seconds($this->seconds)];
    }

    public function acquire(): bool
    {
        return $this->take(0.0);
    }

    /** The node wakes the caller when the lock is free, so betweenBlockedAttemptsSleepFor() changes nothing. */
    public function block(mixed $seconds, mixed $callback = null): mixed
    {
        $acquired = Internals::sleepIsFaked() ? $this->pretendToWait((float) $seconds) : $this->wait((float) $seconds);
        if (!$acquired) {
            throw new LockTimeoutException();
        }
        if (!is_callable($callback)) {
            return true;
        }

        try {
            return $callback();
        } finally {
            $this->release();
        }
    }

    public function release(): bool
    {
        LocksUnderWay::flush($this);
        try {
            $released = Node::store()->release($this->key, Names::owner($this->owner));
        } catch (PogodException $e) {
            // A job that has done its work must not fail for a lock that ends with it anyway.
            throw_unless($this->tied, $e);
            report($e);
            $released = true;
        }
        $this->taken = $this->tied = false;
        // @mago-expect analysis:possible-method-access-on-null inFormer() calls this only if there is a former store
        $this->inFormer(fn () => $this->former->restoreLock($this->name, $this->owner)->release());

        return $released;
    }

    public function forceRelease(): void
    {
        LocksUnderWay::flush($this);
        Node::store()->forceRelease($this->key);
        $this->taken = $this->tied = false;
        // @mago-expect analysis:possible-method-access-on-null inFormer() calls this only if there is a former store
        $this->inFormer(fn () => $this->former->lock($this->name)->forceRelease());
    }

    /** Gives the lock a new time to live, by default the one that it was made with. False if it is not the owner's. */
    public function refresh(mixed $seconds = null): bool
    {
        $seconds = Limits::seconds($seconds ?? $this->seconds);

        return Node::store()->refresh($this->key, Names::owner($this->owner), $seconds);
    }

    public function isLocked(): bool
    {
        return $this->getCurrentOwner() !== null;
    }

    public function isOwnedByCurrentProcess(): bool
    {
        return $this->isOwnedBy($this->owner);
    }

    public function isOwnedBy(mixed $owner): bool
    {
        return $this->getCurrentOwner() === ($owner === null ? null : Names::owner($owner));
    }

    /** Returns the owner as pogod has it. */
    protected function getCurrentOwner(): ?string
    {
        // Laravel's docblock omits null, which its own locks return too.
        // @mago-expect analysis:invalid-return-statement,nullable-return-statement
        return Node::store()->ownerOf($this->key);
    }

    /** That store may be a database without a table for locks, and an error would abort its open transaction. */
    private function inFormer(Closure $release): void
    {
        $isInTransaction = static fn (Connection $connection): bool => $connection->transactionLevel() > 0;
        if ($this->former && !(app()->resolved('db') && array_filter(app('db')->getConnections(), $isInTransaction))) {
            rescue($release, report: false);
        }
    }

    private function take(float $wait): bool
    {
        $owner = Names::owner($this->owner);
        // The locks of WithoutOverlapping end with their job. Others, such as a unique job's, must outlive a process.
        $options = ['wait' => $wait, 'tied' => str_starts_with($this->name, CacheKeys::OVERLAP_LOCK)];
        StepWatch::ofRunningStep()?->noteOwn($this->name, $this->key, $owner);

        try {
            $answer = Node::store()->acquire($this->key, $owner, Limits::seconds($this->seconds), $options);
        } catch (PogodException $e) {
            // If only the answer was lost, nobody else would ever release it.
            if ($e->mayHaveTakenPlace() && !$this->taken && !$this->ownerIsShared) {
                rescue($this->release(...), report: false);
            }

            throw $e;
        }

        if ($answer['ok']) {
            [$this->taken, $this->tied] = [true, $answer['tied']];
        }

        return $answer['ok'];
    }

    /** Counts real time: a test may have stopped Laravel's clock. */
    private function wait(float $seconds): bool
    {
        $end = Clock::now() + $seconds;
        while (!$this->take(max(0.0, min($seconds, self::MOST_WAIT)))) {
            $seconds = $end - Clock::now();
            if ($seconds <= 0) {
                return false;
            }
        }

        return true;
    }

    /** Under Sleep::fake() a test expects Laravel's naps, and no real wait. */
    private function pretendToWait(float $seconds): bool
    {
        $nap = max(1, $this->sleepMilliseconds);
        for ($left = $seconds * 1000; !$this->acquire(); $left -= $nap) {
            if ($left <= $nap) {
                return false;
            }
            Sleep::usleep($nap * 1000);
        }

        return true;
    }
}
