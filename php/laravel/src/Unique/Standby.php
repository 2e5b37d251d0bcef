<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

use Exception;
use Illuminate\Contracts\Cache\Store;
use Illuminate\Support\Facades\Cache;
use Illuminate\Support\Facades\Log;
use Pogod\Answers\Code;
use Pogod\Laravel\Current\CurrentJob;
use Pogod\Laravel\Framework\Internals;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\RawPayload;
use Pogod\Laravel\Reports\Result;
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

    /** A payload without this member has no record of its admission. Its second attempt is taken for proof of that. */
    private const ADMISSION_MEMBER = 'pogodAdmission';

    private const KEY_PREFIX = 'pogod:standby:';
    private const SECONDS_AFTER_ERROR = 3;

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

    /** False: the standby is dropped, or waits. One that was admitted once is never dropped. */
    public static function admits(CurrentJob $job): bool
    {
        try {
            // @mago-expect analysis:too-few-arguments the array has the arguments
            $verdict = (new self(...$job->payload()[self::MEMBER]))->decide($job);
        } catch (Exception $e) {
            report($e);
            $job->postpone(self::SECONDS_AFTER_ERROR);

            return false;
        }

        if ($verdict === Verdict::Wait) {
            $job->postpone(Verdict::ASKS_AGAIN_AFTER);
        } elseif ($verdict === Verdict::Drop) {
            $name = Report::plain($job->resolveName());
            Log::info("pogod has dropped $name as a duplicate: another job had its lock.");
            Result::correctState($job, 'unknown');
            $job->delete();
        }

        return $verdict === Verdict::Run;
    }

    /** Is admits() for one that is out of tries. Laravel would not free the lock of ShouldBeUniqueUntilProcessing. */
    public static function mayFail(CurrentJob $job): bool
    {
        $isAdmitted = self::admits($job);
        if ($isAdmitted) {
            ['store' => $store, 'lock' => $lock, 'owner' => $owner] = $job->payload()[self::MEMBER];
            $owner = LockNote::ownerOf($job) ?? $owner;
            // @mago-expect analysis:non-existent-method the store has given a lock before
            rescue(static fn () => Cache::store($store)->restoreLock($lock, $owner)->release());
        }

        return $isAdmitted;
    }

    public function addTo(string $payload): string
    {
        return RawPayload::with(RawPayload::with($payload, self::MEMBER, $this), self::ADMISSION_MEMBER, true);
    }

    /** With this unique key, a queue keeps one standby of a lock, however many duplicates come. */
    public function key(): string
    {
        return self::KEY_PREFIX . hash('xxh128', "$this->lock $this->owner");
    }

    /** @param array<string, mixed> $options of a push */
    public static function hasKeyIn(array $options): bool
    {
        return str_starts_with($options['unique_key'] ?? '', self::KEY_PREFIX);
    }

    /** pogod keeps the admission under the job's UUID, so that its retries and copies have it too. */
    private function decide(CurrentJob $job): Verdict
    {
        $key = "pogod:admitted:{$job->uuid()}";
        if (now()->getTimestamp() >= $this->since + ProvisionalLock::KEPT_FOR || self::wasAdmitted($job, $key)) {
            return Verdict::Run;
        }

        $verdict = $this->verdict((string) $job->uuid(), LockNote::ownerOf($job) ?? $this->owner);
        if ($verdict === Verdict::Run) {
            Node::expect('admit a standby', Node::gateway()->kvSet($key, '', ProvisionalLock::KEPT_FOR));
        }

        return $verdict;
    }

    private static function wasAdmitted(CurrentJob $job, string $key): bool
    {
        if (isset($job->payload()[self::ADMISSION_MEMBER])) {
            $record = Node::gateway()->kvGet($key);

            return $record->code !== Code::UNMET && Node::expect('read an admission', $record)['ok'];
        }

        return $job->attempts() > 1 || $job->isRetried() || $job->isResumed();
    }

    /** @param string $own the job's owner. It is not the holder's if the job became a standby only at its push. */
    private function verdict(string $uuid, string $own): Verdict
    {
        $store = Cache::store($this->store)->getStore();
        $awaited = new ProvisionalLock($store, $this->owner);
        $heir = $awaited->heir();
        $verdict = $heir === null ? $this->verdictOfHolder($store) : null;
        if ($verdict !== null) {
            return $verdict;
        }
        if ($heir !== $uuid && !($awaited->hasStandbys() && $awaited->makeHeir($uuid))) {
            return Verdict::Drop;
        }

        // The job releases the lock under its owner. After a kill, it is still taken.
        if ($own !== $this->owner) {
            // @mago-expect analysis:non-existent-method the store has given a lock before
            $store->restoreLock($this->lock, $this->owner)->release();
        }
        // @mago-expect analysis:non-existent-method the store has given a lock before
        $store->lock($this->lock, $this->seconds, $own)->get();
        $awaited->end();

        return Verdict::Run;
    }

    /** Null if the lock is free, or if its holder is dead. */
    private function verdictOfHolder(Store $store): ?Verdict
    {
        // @mago-expect analysis:non-existent-method the store has given a lock before
        $lock = $store->lock($this->lock);
        $holder = Internals::holderOf($lock);
        if ($holder === null) {
            return null;
        }

        $since = (new ProvisionalLock($store, $holder))->since();
        if ($since === null) {
            return Internals::holderOf($lock) === $holder ? Verdict::Drop : Verdict::Wait;
        }

        return Verdict::isAbandoned($since) ? null : Verdict::Wait;
    }
}
