<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

use Closure;
use Illuminate\Cache\Lock;
use Illuminate\Cache\Repository;
use Illuminate\Contracts\Cache\Store;
use Illuminate\Contracts\Queue\ShouldBeUniqueUntilProcessing;
use Pogod\Attempts\WhenFreed;
use Pogod\Laravel\Cache\LocksUnderWay;
use Pogod\Laravel\Cache\PogodLock;
use Pogod\Laravel\Current\StepWatch;
use Pogod\Laravel\Framework\Internals;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\ChildMark;
use Pogod\Laravel\Payload\Key;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Transactions\OpenTransactions;
use Pogod\Scopes\BlockScope;
use Throwable;

/**
 * The lock of one dispatch of a unique job. Unless the push carries it, it is taken first, and is provisional while
 * the push waits for an outbox's commit, a step or together(). A dispatch that meets such a lock becomes a Standby.
 *
 * @internal
 */
final class UniqueClaim
{
    /** How often the lock may change hands while a dispatch looks at it. */
    private const MOST_LOOKS = 5;

    /** Of a call at the end of a scope. After a restart of the store, the first finds its connection gone. */
    private const TRIES = 2;

    /** How long the lock lasts if nobody knows whether its job was stored. */
    private const SECONDS_IN_DOUBT = 20;

    /** @var array<string, string> what the provisional locks of this process wait for, by their owners */
    private static array $provisional = [];

    /** False if Laravel has taken the lock itself. */
    public bool $isTakenHere = false;

    /** Set while this dispatch has taken no lock itself, and so has none to free. */
    private ?CarriedLock $carried = null;

    private readonly Store $store;

    /** Ends the lock's time as a provisional one. */
    private ?WhenFreed $end = null;

    /** The lock has a short life, until its job is known to be stored. */
    private bool $awaitsPush = false;

    /** Set if Laravel itself may hold the push until a commit, and the lock's node may go away meanwhile. */
    private ?TransactionLock $ofTransaction = null;

    private ?Standby $standby = null;

    /** The class of the scope that holds the push, or null. */
    private ?string $wait = null;

    /** @param int $seconds how long the lock lasts */
    public function __construct(
        private readonly Repository $cache,
        private readonly Lock $lock,
        private readonly string $name,
        private readonly int $seconds,
    ) {
        $this->store = $cache->getStore();
    }

    /** False: the dispatch is a duplicate. */
    public function take(object $job, Sight $sight): bool
    {
        $this->isTakenHere = true;

        // Such a lock is a row that no other process sees before the commit.
        if (Internals::connectionOf($this->lock)?->transactionLevel() > 0) {
            LockAge::makeWayFor($this->lock, $this->store, $this->name);

            return (bool) $this->lock->get();
        }

        $this->wait = PushWait::of($job);
        if ($sight !== Sight::Free || !$this->lock instanceof PogodLock) {
            return $this->contend($job);
        }
        if ($this->wait === BlockScope::class && LocksUnderWay::has($this->lock)) {
            return false;
        }

        $this->carried = CarriedLock::suits($job, $this->wait) ? new CarriedLock($this->lock) : null;

        return $this->carried !== null || $this->contend($job);
    }

    /** Is take() after a push that could not take the lock: since the look, somebody has taken it without a push. */
    public function takeAfterAll(object $job): bool
    {
        $this->carried?->end();
        $this->wait = null;

        $isQueued = Sight::of($this->lock) !== Sight::Duplicate && $this->contend($job);
        if ($isQueued && $this->standby === null) {
            $this->carried = null;
        }

        return $isQueued;
    }

    public function carried(): ?CarriedLock
    {
        return $this->carried;
    }

    public function owner(): string
    {
        return $this->standby->owner ?? (string) $this->lock->owner();
    }

    /** Null if the lock is this dispatch's own. */
    public function standby(): ?Standby
    {
        return $this->standby;
    }

    public function describeIn(string $payload, object $job): string
    {
        $payload = $this->standby?->addTo($payload) ?? $payload;
        $store = $job instanceof ShouldBeUniqueUntilProcessing ? Internals::nameOfStore($this->cache) : null;
        if ($store !== null && $this->standby === null) {
            $payload = UntilProcessing::addTo($payload, $store, $this->name, $this->owner());
        }

        return $this->lock instanceof PogodLock ? LockNote::addTo($payload, $this->lock, $this->owner()) : $payload;
    }

    /** The job is stored. It does not throw. */
    public function confirm(): void
    {
        $this->carried?->end();
        StepWatch::ofRunningStep()?->spare($this->owner());
        $this->ofTransaction?->settle();
        if ($this->awaitsPush) {
            // @mago-expect analysis:non-existent-method only a PogodLock awaits a push
            rescue(fn () => $this->lock->refresh($this->seconds));
        }
        if ($this->end) {
            rescue(fn () => retry(self::TRIES, (new ProvisionalLock($this->store, $this->owner()))->confirm(...)));
            $this->forget();
        }
    }

    public function release(): void
    {
        match (true) {
            $this->carried !== null => $this->carried->end(),
            $this->ofTransaction !== null => $this->ofTransaction->release(),
            default => $this->change(fn () => retry(self::TRIES, fn () => $this->lock->release())),
        };
        $this->end = null;
    }

    /** Not every store can change the life of a lock, so it is taken anew, unless its job has freed it. */
    public function shorten(): void
    {
        if ($this->carried) {
            $this->carried->end();
        } elseif ($this->end) { // it stays provisional, so that a standby can take the job's place
            $this->forget();
        } elseif ($this->ofTransaction) {
            $this->ofTransaction->shortenTo(self::SECONDS_IN_DOUBT);
        } elseif ($this->awaitsPush) {
            $this->awaitsPush = false;
        } elseif ($this->lastsLong() && $this->change($this->lock->release(...))) {
            $this->takeBriefly();
        }
    }

    private function contend(object $job): bool
    {
        // A job with a signalKey() gives its lock up when it has to wait.
        $willWait = $this->wait !== null && Key::of($job) === null;
        for ($looks = 0; $looks < self::MOST_LOOKS; $looks++) {
            $isQueued = ($willWait ? $this->takeProvisionally() : $this->takeForPush($job)) ?: $this->meetHolder();
            if ($isQueued !== null) {
                return $isQueued;
            }
        }

        return false;
    }

    private function takeForPush(object $job): bool
    {
        // A job's own queue() may push after a short life has ended. So may a scope, but then the job has a key.
        if (!$this->mayLoseNode() || method_exists($job, 'queue')) {
            return (bool) $this->lock->get();
        }

        try {
            $this->awaitsPush = $this->takeBriefly();
        } catch (PogodException $e) {
            rescue(fn () => $e->mayHaveTakenPlace() && $this->lock->release(), report: false);

            throw $e;
        }

        $isTaken = $this->awaitsPush;
        if ($isTaken && $this->wait === null && $this->lock instanceof PogodLock && OpenTransactions::now() !== []) {
            $this->awaitsPush = false;
            $this->ofTransaction = TransactionLock::lengthen($this->lock, $this->seconds);
        }

        return $isTaken;
    }

    /** If a page's node goes away before the push, nobody can free a lock that it has. A remote job waits for it. */
    private function mayLoseNode(): bool
    {
        return $this->lock instanceof PogodLock && $this->lastsLong() && Node::gateway()->givesUpInOutage();
    }

    private function takeBriefly(): bool
    {
        // @mago-expect analysis:non-existent-method the store has given a lock before
        return (bool) $this->store->lock($this->name, self::SECONDS_IN_DOUBT, $this->owner())->get();
    }

    private function lastsLong(): bool
    {
        return $this->seconds === 0 || $this->seconds > self::SECONDS_IN_DOUBT;
    }

    /** No other process must see the lock before it is provisional. Most duplicates are spared that work. */
    private function takeProvisionally(): bool
    {
        $this->end = Internals::holderOf($this->lock) === null ? $this->begin() : null;
        $isTaken = (bool) $this->change($this->lock->get(...));
        $this->end = $isTaken ? $this->end ?? $this->begin() : null;

        return $isTaken;
    }

    /** After an error the lock may be taken, and has no job. So it stays provisional, like that of a killed process. */
    private function change(Closure $call): mixed
    {
        try {
            return $call();
        } catch (Throwable $e) {
            $this->forget();

            throw $e;
        }
    }

    /** Leaves the facts in the store as they are. */
    private function forget(): void
    {
        $this->end?->cancel();
        $this->end = null;
        unset(self::$provisional[$this->owner()]);
    }

    private function begin(): WhenFreed
    {
        $provisional = new ProvisionalLock($this->store, $this->owner());
        $provisional->begin();
        self::$provisional[$provisional->owner] = $this->wait;

        return new WhenFreed(static function () use ($provisional): void {
            unset(self::$provisional[$provisional->owner]);
            try {
                $provisional->end();
            } catch (Throwable) {
                // It then looks like the lock of a killed process, so at worst a second job runs.
            }
        });
    }

    /** Whether the job is queued as a standby. Null: the lock has changed meanwhile. */
    private function meetHolder(): ?bool
    {
        $holder = Internals::holderOf($this->lock);
        if ($holder === null || ($this->lock instanceof PogodLock && TransactionLock::recover($this->lock, $holder))) {
            return null;
        }

        $provisional = new ProvisionalLock($this->store, $holder);
        $since = $provisional->since();
        if ($since === null) {
            LockAge::freeIfBeforeRestore($this->store, $this->name, $holder);

            return Internals::holderOf($this->lock) === $holder ? false : null;
        }

        // Two jobs of this process that wait for the same end are stored or undone together.
        $isTwin = isset(self::$provisional[$holder]) && self::$provisional[$holder] === $this->wait;
        $store = Internals::nameOfStore($this->cache);
        if ($isTwin || $store === null || ChildMark::isPushing()) { // a worker may drop a standby, but no child
            return false;
        }
        if (!$provisional->addStandby()) {
            return null;
        }
        $this->standby = new Standby($store, $this->name, $this->seconds, $holder, (int) $since);

        return true;
    }
}
