<?php

declare(strict_types=1);

namespace Pogod\Laravel\Cache;

use Illuminate\Contracts\Cache\LockProvider;
use Illuminate\Contracts\Cache\Store;
use Illuminate\Support\Str;
use Pogod\Laravel\Framework\CacheKeys;

/**
 * The cache store "pogod-locks": pogod's locks, and the values of another store.
 *
 * That store may be local to its machine. So the few values by which the queue and the scheduler coordinate are in
 * pogod too. One that pogod lacks is looked for in the other store, which has those from before the switch.
 */
class LocksStore implements HasPogodLocks, Store
{
    /**
     * Debounce marks a provisional token under this.
     *
     * @internal
     */
    public const MARK_OF_TOKEN = 'pogod:provisional:';

    /** What the keys of those values begin with. */
    private const SHARED = [
        ...WorkerMarks::KEYS,
        CacheKeys::DEBOUNCE_TOKEN,
        CacheKeys::EXCEPTION_COUNT,
        CacheKeys::RUNNING_JOB,
        CacheKeys::SCHEDULE,
        'pogod:paused:',
        self::MARK_OF_TOKEN,
        'pogod:retry-until:',
        'pogod:timeout:',
        'pogodFailure:',
    ];

    public function __construct(protected Store $values, private PogodStore $pogod)
    {
    }

    /** The session clones its store before it changes the connection or the prefix. */
    public function __clone(): void
    {
        $this->values = clone $this->values;
        $this->pogod = clone $this->pogod;
    }

    /** @param array<mixed> $arguments */
    public function __call(string $method, array $arguments): mixed
    {
        return $this->values->$method(...$arguments);
    }

    public function get(mixed $key): mixed
    {
        return (self::isShared($key) ? $this->pogod->get($key) : null) ?? $this->values->get($key);
    }

    /**
     * @param array<mixed> $keys
     *
     * @return array<mixed>
     */
    public function many(array $keys): array
    {
        $values = $this->values->many($keys);
        foreach ($this->pogod->many(array_filter($keys, self::isShared(...))) as $key => $shared) {
            $values[$key] = $shared ?? $values[$key] ?? null;
        }

        return $values;
    }

    public function put(mixed $key, mixed $value, mixed $seconds): mixed
    {
        if (WorkerMarks::include($key)) { // an endless pause from before the switch would return after this one
            $this->values->forget($key);
        }

        return $this->storeOf($key)->put($key, $value, $seconds);
    }

    /** @param array<mixed> $values */
    public function putMany(array $values, mixed $seconds): mixed
    {
        $shared = array_filter($values, self::isShared(...), ARRAY_FILTER_USE_KEY);
        if ($shared === []) {
            return $this->values->putMany($values, $seconds);
        }
        $others = array_diff_key($values, $shared);

        return $this->pogod->putMany($shared, $seconds) && (!$others || $this->values->putMany($others, $seconds));
    }

    public function add(mixed $key, mixed $value, mixed $seconds): mixed
    {
        $store = $this->storeOf($key);

        return method_exists($store, 'add')
            ? $store->add($key, $value, $seconds)
            : $store->get($key) === null && $store->put($key, $value, $seconds);
    }

    public function forever(mixed $key, mixed $value): mixed
    {
        return $this->storeOf($key)->forever($key, $value);
    }

    public function increment(mixed $key, mixed $value = 1): mixed
    {
        return $this->storeOf($key)->increment($key, $value);
    }

    public function decrement(mixed $key, mixed $value = 1): mixed
    {
        return $this->storeOf($key)->decrement($key, $value);
    }

    public function touch(mixed $key, mixed $seconds): mixed
    {
        // @mago-expect analysis:non-existent-method only a Laravel whose stores have it calls this
        return (self::isShared($key) && $this->pogod->touch($key, $seconds)) ?: $this->values->touch($key, $seconds);
    }

    public function forget(mixed $key): mixed
    {
        $forgotten = $this->values->forget($key);

        return (self::isShared($key) && $this->pogod->forget($key)) ?: $forgotten;
    }

    /** Leaves all that is in pogod, and so needs no node. */
    public function flush(): mixed
    {
        return $this->values->flush();
    }

    public function getPrefix(): mixed
    {
        return $this->values->getPrefix();
    }

    /** Packages that switch tenants do this, and mean the locks too. */
    public function setPrefix(?string $prefix): void
    {
        // @mago-expect analysis:non-existent-method as without pogod, it depends on the store
        $this->values->setPrefix($prefix);
        $this->pogod->setPrefix($prefix);
    }

    /** A unique job from before the switch has a lock in the other store, which would drop jobs after a return. */
    public function lock(mixed $name, mixed $seconds = 0, mixed $owner = null): PogodLock
    {
        $lock = $this->pogod->lock($name, $seconds, $owner);
        if (!$this->values instanceof LockProvider || !str_starts_with((string) $name, CacheKeys::UNIQUE_LOCK)) {
            return $lock;
        }

        return $lock->succeeds($this->values);
    }

    public function restoreLock(mixed $name, mixed $owner): PogodLock
    {
        return $this->lock($name, 0, $owner);
    }

    public function flushLocks(): bool
    {
        return $this->pogod->flushLocks();
    }

    public function hasSeparateLockStore(): bool
    {
        return true;
    }

    /** @internal */
    public function counters(): Counters
    {
        return $this->pogod->counters();
    }

    /** @internal */
    public function values(): Store
    {
        return $this->values;
    }

    private function storeOf(mixed $key): Store
    {
        return self::isShared($key) ? $this->pogod : $this->values;
    }

    private static function isShared(mixed $key): bool
    {
        return Str::startsWith((string) $key, self::SHARED);
    }
}
