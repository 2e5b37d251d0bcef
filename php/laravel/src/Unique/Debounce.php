<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

use Closure;
use Illuminate\Bus\DebounceLock;
use Illuminate\Contracts\Cache\Repository;
use Pogod\Laravel\Cache\LocksStore;
use Pogod\Laravel\Current\CurrentJob;
use Pogod\Laravel\Framework\Caller;

/**
 * A debounced job puts a token into the cache at its dispatch, and workers drop the jobs that have another token.
 *
 * While its push waits for a commit, a step or together(), the job may never come. For that time its token is marked
 * as provisional, and drops no other job.
 *
 * @internal
 */
final class Debounce
{
    private readonly Repository $cache;

    public function __construct(private readonly object $job)
    {
        $this->cache = (method_exists($job, 'debounceVia') ? $job->debounceVia() : null) ?? app(Repository::class);
    }

    /** Marks the job's token, and returns what takes the mark away. It lasts at least as long as Laravel's token. */
    public function mark(): Closure
    {
        $cache = $this->cache;
        $key = LocksStore::MARK_OF_TOKEN . $this->job->debounceOwner;
        $delay = (int) (new DebounceLock($cache))->getDebounceDelay($this->job);
        $cache->put($key, now()->getTimestamp(), max(10 * $delay, 86400));

        return static fn () => rescue(static fn (): bool => $cache->forget($key));
    }

    /** For a job that Laravel would drop for a newer one. */
    public function verdict(): Verdict
    {
        $token = $this->token();
        $since = $token === null ? null : $this->cache->get(LocksStore::MARK_OF_TOKEN . $token);
        $isAbandoned = $since !== null && Verdict::isAbandoned($since);

        return match (true) {
            $token === null, $isAbandoned => Verdict::Run,
            $since !== null => Verdict::Wait,
            self::mayHaveLostSuccessor() => Verdict::Run,

            // A rollback takes the token away before its mark.
            default => $this->token() === $token ? Verdict::Drop : Verdict::Wait,
        };
    }

    /** A restore has brought the running job back, but not those that came after the backup. */
    private static function mayHaveLostSuccessor(): bool
    {
        $job = Caller::now()->job;

        // An id begins with the time of its push.
        return $job instanceof CurrentJob && LockAge::isBeforeRestore((int) $job->getJobId());
    }

    private function token(): ?string
    {
        return $this->cache->get(DebounceLock::getKey($this->job));
    }
}
