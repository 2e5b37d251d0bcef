<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use InvalidArgumentException;

/**
 * Makes one of pogod's cache stores the default, with the former store behind it.
 *
 * @internal
 */
final class CacheStore
{
    /** By the value of --cache. Each store has the name of its driver. */
    private const STORES = ['locks' => 'pogod-locks', 'all' => 'pogod'];

    private const VALUES = 'POGOD_CACHE_VALUES';

    /** Laravel 11 renamed the variable, but an upgraded application may have kept its file. */
    private const VARIABLES = ['CACHE_STORE', 'CACHE_DRIVER'];

    /** The drivers that keep sessions in a cache store: session.store, or else the store of their own name. */
    private const CACHED_SESSIONS = ['apc', 'dynamodb', 'memcached', 'redis'];

    /** Does what --cache asks for, or throws. */
    public static function choose(Plan $plan, string $choice): void
    {
        if ($choice === 'keep') {
            return;
        }

        $store = self::STORES[$choice] ?? throw new InvalidArgumentException('--cache takes locks, all or keep.');
        if ($store !== self::current()) {
            self::change($plan, $store);
        }
    }

    /** For a first installation without other workers. It goes on without the store if it must. */
    public static function offer(Plan $plan): void
    {
        try {
            self::choose($plan, self::isOurs(self::current()) ? 'keep' : 'locks');
        } catch (InvalidArgumentException $e) {
            $plan->todo[] = "Locks are not in pogod. {$e->getMessage()} Then run pogod:install --cache=locks.";
        }
    }

    /** The store that the application has apart from pogod's, or '' if there is none. */
    public static function former(): string
    {
        $store = self::current();
        if (self::isOurs($store)) {
            $settings = config("cache.stores.$store");
            $store = (string) ($settings['store'] ?? $settings['limiter'] ?? '');
        }

        return self::isOurs($store) || self::driver($store) === '' ? '' : $store;
    }

    /** Leaves the plan untouched if it throws. */
    private static function change(Plan $plan, string $store): void
    {
        $variable = self::variable();
        $former = self::former();
        self::checkChange($store, $former, $variable);

        $plan->choose($variable, $store, 'cache.default');
        $plan->testEnv[$variable] = 'array';
        $plan->env[self::VALUES] = $former;

        $plan->notes[] = $store === 'pogod'
            ? "The cache store is now pogod, for locks and values. Throttling of HTTP requests stays in $former."
            : "The cache store is now pogod-locks: locks are in pogod, and values stay in $former.";
        $plan->urgent[] = 'Each machine that takes a lock must reach a node, also one with old workers.';
        if (!self::isOurs(self::current())) {
            $plan->urgent[] = "Locks held in $former are not carried over. Deploy when no unique job waits, "
                . 'and no job or task runs that must not overlap.';
        }
        if ($store === 'pogod' || self::driver(self::current()) === 'pogod') {
            $plan->todo[] = 'Cached values are not carried over. Run cache:clear, for old ones may show again.';
        }
    }

    private static function checkChange(string $store, string $former, string $variable): void
    {
        $cachedSessions = in_array(config('session.driver'), self::CACHED_SESSIONS, true);

        $obstacle = match (true) {
            self::driver($store) !== $store => "config/cache.php has another store named $store. Rename it.",
            $former === '' && self::isOurs(self::current())
                => 'Set ' . self::VALUES . " to a store of config/cache.php that is not pogod's.",
            $former === '' => "Set $variable to a store of config/cache.php.",
            !preg_match('/^[\w.-]+$/D', $former) => 'Give the default cache store a name of letters, digits and "-".',
            $cachedSessions && (new ConfigFile('session'))->follows('store', $variable)
                => "Sessions would follow $variable into pogod. Name their store in config/session.php.",
            default => null,
        };
        if ($obstacle !== null) {
            throw new InvalidArgumentException($obstacle);
        }
    }

    /** The variable that chooses the default store. */
    private static function variable(): string
    {
        return (new ConfigFile('cache'))->variableOfDefault(self::VARIABLES) ?? throw new InvalidArgumentException(
            'config/cache.php reads neither CACHE_STORE nor CACHE_DRIVER. '
            . "Write 'default' => env('CACHE_STORE', '" . self::current() . "') there.",
        );
    }

    private static function current(): string
    {
        return (string) config('cache.default');
    }

    private static function driver(string $store): string
    {
        return (string) config("cache.stores.$store.driver");
    }

    private static function isOurs(string $store): bool
    {
        return in_array(self::driver($store), self::STORES, true);
    }
}
