<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Http\StoreCalls;
use Pogod\Node\Answer;
use Pogod\Node\Clock;
use Pogod\Node\Code;

/**
 * The lock calls of a remote job's handler.
 *
 * The node frees a tied lock with the lease, but a handler may settle its job and go on. So the lock is untied before
 * that, and gets the rest of the attempt's time, in case the worker is killed. It is freed at the handler's end.
 *
 * @internal
 */
final class TiedLocks
{
    private const MOST_TRIES = 5;

    /** The least time to live, in seconds, for a handler that is overdue. */
    private const LEAST_SECONDS = 15.0;

    /** @var array<string, TiedLock> by name */
    private array $tied = [];

    /** The highest fence that the handler has got. A lock with a higher one was taken later. */
    private int $fence = 0;

    private StoreCalls $store;

    /** @param string|null $delivery null once its lease is about to end */
    public function __construct(
        private readonly Cluster $cluster,
        private readonly Deadline $deadline,
        private readonly string $job,
        private ?string $delivery,
    ) {
    }

    /** Call it before each call of the handler, whose client has its own token and time-out. */
    public function through(StoreCalls $store): self
    {
        $this->store = $store;

        return $this;
    }

    /** @param array<mixed> $options */
    public function acquire(string $name, string $owner, float $ttl, array $options): string
    {
        $ties = ($options['tied'] ?? null) === true;
        $delivery = $ties ? $this->delivery : null;
        $seconds = $ties && $delivery === null ? $this->bound($ttl) : $ttl;

        for ($try = 1; $try <= self::MOST_TRIES; $try++) {
            $start = Clock::now();
            $json = $this->store->acquire($name, $owner, $seconds, $options, $delivery);
            if (!$this->store->wasInDoubt || !$this->undoAcquire($name, $owner)) {
                break;
            }
            $options['wait'] = max(0, ($options['wait'] ?? 0) - (Clock::now() - $start));
        }

        $answer = Answer::decode($json);
        if (!$answer->isAccepted()) {
            return $json;
        }

        $this->fence = max($this->fence, $answer->fields['fence']);
        unset($this->tied[$name]);
        if ($ties) {
            $this->tied[$name] = new TiedLock($name, $owner, self::expiry($ttl), $delivery !== null);
        }

        return json_encode(array_replace($answer->fields, ['tied' => $ties]));
    }

    public function refresh(string $name, string $owner, float $ttl): string
    {
        $lock = $this->find($name, $owner);
        $seconds = $lock === null || $lock->isOnLease ? $ttl : $this->bound($ttl);

        $json = $this->store->refresh($name, $owner, $seconds);
        if ($lock !== null && Answer::decode($json)->isAccepted()) {
            $lock->expiry = self::expiry($ttl);
        }

        return $json;
    }

    public function release(string $name, string $owner): string
    {
        $json = $this->store->release($name, $owner);

        $lock = $this->find($name, $owner);
        if ($lock !== null && ($lock->isOnLease || !Answer::decode($json)->isWorthRepeating())) {
            unset($this->tied[$name]);
        }

        return $json;
    }

    /** It releases the lock in its holder's name. Unlike force, that may be repeated: it spares the next holder. */
    public function forceRelease(string $name): string
    {
        $holder = Answer::decode($this->store->holder($name));
        if ($holder->isAccepted()) {
            return $this->release($name, $holder->fields['lock']['owner']);
        }

        $ofFreeLock = $holder->code === Code::UNMET ? ['expires_in' => null, 'fence' => 0] : [];

        return json_encode(array_diff_key($holder->fields, ['lock' => true]) + $ofFreeLock);
    }

    /** Lets the tied locks outlast the lease. */
    public function untie(): void
    {
        foreach ($this->tied as $lock) {
            $left = $lock->expiry?->left();
            if ($lock->isOnLease && ($left === null || $left > 0)) {
                $lock->isOnLease = false;
                $this->change('refresh', $lock, ['ttl' => $this->bound($left ?? 0.0), 'untie' => $this->delivery]);
            }
        }
        $this->delivery = null;
    }

    /** For a lease that goes on after all. */
    public function tieNewOnesTo(string $delivery): void
    {
        $this->delivery = $delivery;
    }

    /**
     * The handler has ended. What is still on the lease is freed in the commit that settles the job.
     *
     * @return bool false if no node has answered, so that it must be called again
     */
    public function free(): bool
    {
        foreach ($this->tied as $name => $lock) {
            if ($lock->isOnLease || $this->change('release', $lock)->isFinal) {
                unset($this->tied[$name]);
            }
        }

        return $this->tied === [];
    }

    /**
     * Releases the lock if an acquire without an answer has taken it. The same owner may have had it before, in this
     * process or in another, and must then keep it. False: no node answers.
     */
    private function undoAcquire(string $name, string $owner): bool
    {
        $answer = Answer::decode($this->store->holder($name));
        $lock = $answer->fields['lock'] ?? null;

        $isOfThisJob = ($lock['origin']['id'] ?? null) === $this->job;
        if ($isOfThisJob && $lock['owner'] === $owner && $lock['fence'] > $this->fence) {
            $answer = Answer::decode($this->release($name, $owner));
        }

        return $answer->isAccepted() || $answer->code === Code::UNMET;
    }

    /** @param array<string, mixed> $members */
    private function change(string $verb, TiedLock $lock, array $members = []): Reply
    {
        return $this->cluster->call("locks/$verb", ['name' => $lock->name, 'owner' => $lock->owner] + $members);
    }

    private function find(string $name, string $owner): ?TiedLock
    {
        $lock = $this->tied[$name] ?? null;

        return $lock?->owner === $owner ? $lock : null;
    }

    /** Cuts a time to live to what the attempt has left. */
    private function bound(float $ttl): float
    {
        return min($ttl ?: INF, max($this->deadline->leftWithGrace(), self::LEAST_SECONDS));
    }

    private static function expiry(float $ttl): ?Deadline
    {
        return $ttl > 0 ? new Deadline($ttl) : null;
    }
}
