<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Bus\DebounceLock;
use Illuminate\Cache\Events\WritingKey;
use Illuminate\Support\Facades\Cache;
use Pogod\Pushes\Claim;

/**
 * A debounced job puts a token into the cache, and workers drop the jobs that have an older one. This remembers the
 * token before it, so that a job which waits for a commit replaces no other yet.
 *
 * @internal
 */
final class DebounceTokens
{
    /** @var array{token: string, before: mixed, seconds: ?int}|null */
    private static ?array $last = null;

    public static function see(WritingKey $event): void
    {
        if (is_string($event->value) && str_starts_with((string) $event->key, 'laravel_debounced_job:')) {
            $before = rescue(static fn () => Cache::store($event->storeName)->get($event->key), report: false);
            self::$last = ['token' => $event->value, 'before' => $before, 'seconds' => $event->seconds];
        }
    }

    /** If the cache raises no events, there is no token until the commit. Laravel then drops no job. */
    public static function claimOf(object $job): Claim
    {
        $token = $job->debounceOwner;
        $seen = (self::$last['token'] ?? null) === $token ? self::$last : [];
        $before = $seen['before'] ?? null;
        $seconds = $seen['seconds'] ?? 86400;
        $key = DebounceLock::getKey($job);
        $cache = (method_exists($job, 'debounceVia') ? $job->debounceVia() : null) ?? app('cache.store');

        $release = static function () use ($cache, $key, $token, $seconds, &$before): bool {
            if ($cache->get($key) === $token) {
                $before === null ? $cache->forget($key) : $cache->put($key, $before, $seconds);
            }
            $before = null; // it may be stale at the next time

            return true;
        };

        return new Claim(null, $release, static fn (): bool => (bool) $cache->put($key, $token, $seconds));
    }
}
