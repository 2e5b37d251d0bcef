<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Contracts\Cache\Store;
use Illuminate\Support\Facades\Cache;
use Illuminate\Support\Facades\Log;
use Pogod\Outbox\Report;

/**
 * A unique job that has met a provisional lock at its dispatch. Laravel would have dropped it. It is queued instead,
 * and runs only if the job of that lock never comes.
 *
 * @internal
 */
final class Standby
{
    /** Where a payload has the arguments of the constructor. */
    public const MEMBER = 'pogodStandby';

    /**
     * @param string $store   the name of the cache store
     * @param string $lock    the name of the unique lock
     * @param int    $seconds how long that lasts
     * @param int    $since   the unix time at which $owner has taken it
     */
    public function __construct(
        public readonly string $store,
        public readonly string $lock,
        public readonly int $seconds,
        public readonly string $owner,
        public readonly int $since,
    ) {
    }

    /** False: the standby is dropped, or waits. One that may have begun before is never dropped. */
    public static function admits(PogodJob $job): bool
    {
        if ($job->attempts() > 1 || $job->isRetried() || $job->attempt()?->isResumed()) {
            return true;
        }

        $verdict = (new self(...$job->payload()[self::MEMBER]))->verdict((string) $job->uuid());
        if ($verdict === Verdict::Wait) {
            $job->postpone(Verdict::ASKS_AGAIN_AFTER);
        } elseif ($verdict === Verdict::Drop) {
            $name = Report::plain($job->resolveName());
            Log::info("pogod has dropped $name as a duplicate: another job had its lock.");
            $job->delete();
        }

        return $verdict === Verdict::Run;
    }

    public function addTo(string $payload): string
    {
        return Payload::with($payload, self::MEMBER, $this);
    }

    private function verdict(string $uuid): Verdict
    {
        $store = Cache::store($this->store)->getStore();
        $awaited = new ProvisionalLock($store, $this->owner);
        if (now()->getTimestamp() >= $this->since + ProvisionalLock::KEPT_FOR) {
            return Verdict::Run;
        }

        $heir = $awaited->heir();
        $verdict = $heir === null ? $this->verdictOfHolder($store) : null;
        if ($verdict !== null) {
            return $verdict;
        }
        if ($heir !== $uuid && !($awaited->hasStandbys() && $awaited->makeHeir($uuid))) {
            return Verdict::Drop;
        }

        // The job releases the lock under this owner. After a kill, it is still taken.
        $store->lock($this->lock, $this->seconds, $this->owner)->get();
        $awaited->end();

        return Verdict::Run;
    }

    /** Null if the lock is free, or if its holder is dead. */
    private function verdictOfHolder(Store $store): ?Verdict
    {
        $lock = $store->lock($this->lock);
        $holder = ProvisionalLock::holderOf($lock);
        if ($holder === null) {
            return null;
        }

        $since = (new ProvisionalLock($store, $holder))->since();
        if ($since === null) {
            return ProvisionalLock::holderOf($lock) === $holder ? Verdict::Drop : Verdict::Wait;
        }

        return Verdict::isAbandoned($since) ? null : Verdict::Wait;
    }
}
