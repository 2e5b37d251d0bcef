<?php

declare(strict_types=1);

namespace Pogod\Laravel\Cache;

use Illuminate\Cache\RateLimiter;
use Illuminate\Contracts\Cache\Repository;
use Illuminate\Queue\Middleware\RateLimited;
use Illuminate\Queue\Middleware\ThrottlesExceptions;
use Pogod\Laravel\Framework\CacheKeys;
use Pogod\Laravel\Framework\LimiterCaller;
use WeakMap;

/**
 * Laravel's rate limiter, parted by who calls it. The job middleware RateLimited and ThrottlesExceptions, and their
 * subclasses, count in pogod. All other callers count in the store for requests: in pogod a flood would become syncs.
 *
 * The middleware take the one RateLimiter from the container, and hash their keys as `throttle` does. So only the call
 * stack tells them from the others.
 *
 * @internal
 */
final class SplitLimiter extends RateLimiter
{
    /** @var WeakMap<object, array{?string}> for the first limit of a job that is being checked, the key that refused */
    private readonly WeakMap $verdicts;

    public function __construct(RateLimiter $stock, Repository $requests, private readonly Counters $jobs)
    {
        parent::__construct($requests);
        $this->limiters = $stock->limiters;
        $this->verdicts = new WeakMap();
    }

    /**
     * RateLimited asks first and hits later, and another node could come between. So its first question takes the
     * hits of all of the job's limits, and its later calls are answered from that.
     */
    public function tooManyAttempts(mixed $key, mixed $maxAttempts): bool
    {
        if (!self::isOfJob($key)) {
            return parent::tooManyAttempts($key, $maxAttempts);
        }

        $limits = LimiterCaller::limits();
        if ($limits === []) {
            return $this->jobs->count((string) $key) >= self::most($maxAttempts);
        }
        // @mago-expect analysis:invalid-property-write this changes the WeakMap, not the property
        $this->verdicts[$limits[0]] ??= [$this->jobs->take(array_map(self::describe(...), $limits))];

        return $this->verdicts[$limits[0]][0] === $key;
    }

    public function increment(mixed $key, mixed $decaySeconds = 60, mixed $amount = 1): int
    {
        if (!self::isOfJob($key)) {
            return parent::increment($key, $decaySeconds, $amount);
        }

        // RateLimited has had its hit, and ignores the sum.
        return LimiterCaller::limits() === []
            ? $this->jobs->add((string) $key, (int) $amount, $this->secondsUntil($decaySeconds))
            : 0;
    }

    public function attempts(mixed $key): mixed
    {
        return self::isOfJob($key) ? $this->jobs->count((string) $key) : parent::attempts($key);
    }

    public function availableIn(mixed $key): mixed
    {
        return self::isOfJob($key) ? $this->jobs->secondsLeft((string) $key) : parent::availableIn($key);
    }

    public function resetAttempts(mixed $key): mixed
    {
        return self::isOfJob($key) ? $this->jobs->clear((string) $key) : parent::resetAttempts($key);
    }

    public function clear(mixed $key): void
    {
        self::isOfJob($key) ? $this->jobs->clear((string) $key) : parent::clear($key);
    }

    /** Others may use the keys of ThrottlesExceptions too: its callback, or a command that ends its pause. */
    private static function isOfJob(mixed $key): bool
    {
        $caller = LimiterCaller::object();

        return $caller instanceof RateLimited
            || $caller instanceof ThrottlesExceptions
            || str_starts_with((string) $key, CacheKeys::THROTTLED_EXCEPTIONS);
    }

    /** @return array{string, int, float} as Counters::take() wants it. Laravel 10 counts in minutes. */
    private static function describe(object $limit): array
    {
        $seconds = $limit->decaySeconds ?? $limit->decayMinutes * 60;

        return [$limit->key, self::most($limit->maxAttempts), (float) $seconds];
    }

    /** Laravel lets the first hit of a window pass, whatever the limit is. */
    private static function most(mixed $maxAttempts): int
    {
        return $maxAttempts >= PHP_INT_MAX ? PHP_INT_MAX : max(1, (int) ceil((float) $maxAttempts));
    }
}
