<?php

declare(strict_types=1);

namespace Pogod\Laravel\Cache;

use Illuminate\Cache\CacheManager;
use Illuminate\Cache\RateLimiter;
use Illuminate\Cache\Repository;
use Illuminate\Console\Command;
use Illuminate\Contracts\Container\Container;
use Illuminate\Support\Arr;
use InvalidArgumentException;
use Mockery\LegacyMockInterface;

/**
 * Makes the cache stores, and the limiter that goes with them, from the configuration. None of that needs a node.
 *
 * @internal
 */
final class CacheStores
{
    public const ALL = 'pogod';
    public const LOCKS = 'pogod-locks';

    public static function addDrivers(mixed $cache): void
    {
        if (self::isManager($cache)) {
            $cache->extend(self::ALL, fn ($app, array $config) => CacheStores::all($cache, $config));
            $cache->extend(self::LOCKS, fn ($app, array $config) => CacheStores::locks($cache, $config));
        }
    }

    /** Laravel 10 prunes tags only in a store of the class for Redis, so that command gets the store of the values. */
    public static function pruneValues(Command $command): void
    {
        $config = config('cache.stores.' . config('cache.default'));
        if (($config['driver'] ?? null) === self::LOCKS) {
            $command->getDefinition()->getArgument('store')->setDefault($config['store'] ?? null);
        }
    }

    /** @param array<string, mixed> $config */
    public static function all(CacheManager $cache, array $config): Repository
    {
        // @mago-expect analysis:too-many-arguments later versions of Laravel take the settings too
        return $cache->repository(self::pogod($config), $config);
    }

    /** @param array<string, mixed> $config */
    public static function locks(CacheManager $cache, array $config): Repository
    {
        $name = self::nameOf($config);
        $other = $config['store'] ?? null;
        self::check($other, [$name]);

        // A package that switches tenants has only the default store made anew, and expects the new prefix or
        // connection there. An array is the exception, for its values are in the instance.
        $values = config("cache.stores.$other.driver") === 'array' ? $cache->store($other) : $cache->resolve($other);
        // $values is Laravel's Repository. Later versions of repository() take the settings too.
        // @mago-expect analysis:non-existent-method(2),too-many-arguments
        $class = $values->supportsTags() ? TaggableLocksStore::class : LocksStore::class;
        $pogod = self::pogod(['prefix' => $config['prefix'] ?? config("cache.stores.$other.prefix")]);

        return $cache->repository(
            new $class($values->getStore(), $pogod),
            ['store' => $name, 'events' => $config['events'] ?? $values->getEventDispatcher() !== null],
        );
    }

    /**
     * Returns the limiter that is to be used in place of the container's: the same, unless the default store or
     * cache.limiter is one of pogod's. Requests count in cache.limiter, or else in the store that the default one
     * names.
     */
    public static function limiter(object $stock, Container $app): object
    {
        [$default, $chosen] = [config('cache.default'), config('cache.limiter')];
        $jobs = self::isOurs($default) ? $default : $chosen;
        if ($stock::class !== RateLimiter::class || !self::isOurs($jobs) || !self::isManager($app->make('cache'))) {
            return $stock;
        }

        $cache = $app->make('cache');
        $requests = $cache->store($chosen ?: $default);
        $config = config("cache.stores.$default");
        $named = $chosen ? null : $config['limiter'] ?? null;
        if ($requests->getStore() instanceof LocksStore) { // its own instance, which follows a change of the prefix
            $requests = $cache->repository($requests->getStore()->values());
        } elseif ($named) {
            $requests = $cache->store($named);
        }

        return new SplitLimiter($stock, $requests, $cache->store($jobs)->getStore()->counters());
    }

    /**
     * The stores that may have been the default before a switch to one of pogod's, or back from it.
     *
     * @return list<string>
     */
    public static function beforeSwitch(): array
    {
        $default = config('cache.default');
        if (!self::isOurs($default)) {
            return config('cache.stores.pogod-locks.store') === $default ? ['pogod-locks', 'pogod'] : [];
        }

        $former = config("cache.stores.$default.store") ?? config("cache.stores.$default.limiter");

        return is_string($former) && $former !== '' ? [$former] : [];
    }

    public static function isOurs(mixed $store): bool
    {
        return is_string($store) && in_array(config("cache.stores.$store.driver"), [self::ALL, self::LOCKS], true);
    }

    /** A test may have put anything in the manager's place. */
    private static function isManager(mixed $cache): bool
    {
        return $cache instanceof CacheManager && !$cache instanceof LegacyMockInterface;
    }

    /** @param array<string, mixed> $config */
    private static function pogod(array $config): PogodStore
    {
        $prefix = $config['prefix'] ?? config('cache.prefix');

        return new PogodStore((string) $prefix, config('cache.serializable_classes'));
    }

    /**
     * Laravel passes a store's own name under the key "store", unless that is taken. A unique job notes the name, to
     * find its lock again.
     *
     * @param array<string, mixed> $config
     */
    private static function nameOf(array $config): string
    {
        foreach (config('cache.stores') as $name => $entry) {
            if (is_array($entry) && ($entry === $config || Arr::add($entry, 'store', $name) === $config)) {
                return (string) $name;
            }
        }

        return $config['name'] ?? 'ondemand';
    }

    /** @param non-empty-list<string> $path the stores that have led to this one */
    private static function check(mixed $store, array $path): void
    {
        $mistake = match (true) {
            !is_string($store) || $store === '' || $store === end($path) => 'names no other store for its values',
            in_array($store, $path, true) => 'keeps its values in a circle: ' . implode(', ', [...$path, $store]),
            $store !== 'null' && !config("cache.stores.$store") => "keeps its values in [$store], which is not defined",
            default => null,
        };
        if ($mistake !== null) {
            throw new InvalidArgumentException(
                "Cache store [$path[0]] $mistake. Set POGOD_CACHE_VALUES, or its key \"store\" in config/cache.php, "
                    . 'to a store such as "database".',
            );
        }

        $config = config("cache.stores.$store");
        $next = match ($config['driver'] ?? null) {
            self::LOCKS => [$config['store'] ?? null],
            'failover' => $config['stores'],
            default => [],
        };
        foreach ($next as $other) {
            self::check($other, [...$path, $store]);
        }
    }
}
