<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Closure;
use Illuminate\Bus\DebounceLock;
use Illuminate\Contracts\Cache\Repository;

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
    private const MARK = 'pogod:provisional:';

    /** Seconds for which older jobs wait for a provisional token. After that its process counts as dead. */
    private const LONGEST_WAIT = 30;

    private readonly Repository $cache;

    public function __construct(private readonly object $job)
    {
        $this->cache = (method_exists($job, 'debounceVia') ? $job->debounceVia() : null) ?? app(Repository::class);
    }

    /** Marks the job's token, and returns what takes the mark away. It lasts at least as long as Laravel's token. */
    public function mark(): Closure
    {
        $cache = $this->cache;
        $key = self::MARK . $this->job->debounceOwner;
        $delay = (int) (new DebounceLock($cache))->getDebounceDelay($this->job);
        $cache->put($key, now()->getTimestamp(), max(10 * $delay, 86400));

        return static fn () => rescue(static fn (): bool => $cache->forget($key));
    }

    /** For a job that Laravel would drop for a newer one. */
    public function verdict(): DebounceVerdict
    {
        $token = $this->token();
        $since = $token === null ? null : $this->cache->get(self::MARK . $token);
        $isAbandoned = $since !== null && now()->getTimestamp() - (int) $since > self::LONGEST_WAIT;

        return match (true) {
            $token === null, $isAbandoned => DebounceVerdict::Run,
            $since !== null => DebounceVerdict::Wait,

            // A rollback takes the token away before its mark.
            default => $this->token() === $token ? DebounceVerdict::Drop : DebounceVerdict::Wait,
        };
    }

    private function token(): ?string
    {
        return $this->cache->get(DebounceLock::getKey($this->job));
    }
}
