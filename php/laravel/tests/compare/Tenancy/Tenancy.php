<?php

declare(strict_types=1);

namespace App\Compare\Tenancy;

use Illuminate\Queue\Queue;
use Illuminate\Support\Facades\Cache;
use Illuminate\Support\Facades\DB;

/** What packages for tenants have in common: they switch by config(), and remember to which tenant. */
abstract class Tenancy
{
    /** Pushes a job of a tenant, or of none. It records whose database and cache it has, and then acts. */
    public static function push(?string $tenant, string $does = 'work', mixed ...$properties): void
    {
        app()->instance(static::class . ' pushes for', $tenant ?? '');
        dispatch(new Report($tenant ?? 'central', $does, ...$properties));
        app()->forgetInstance(static::class . ' pushes for');
    }

    protected static function markPayloads(): void
    {
        $key = static::class . ' pushes for';
        Queue::createPayloadUsing(fn () => app()->bound($key) ? [static::class => app($key) ?: null] : []);
    }

    protected static function current(): ?string
    {
        return app()->bound(static::class) ? app(static::class) : null;
    }

    /** Does nothing if that is the current tenant already. */
    protected static function switchTo(?string $tenant): void
    {
        if ($tenant === static::current()) {
            return;
        }

        $tenant === null ? app()->forgetInstance(static::class) : app()->instance(static::class, $tenant);
        config([
            'database.default' => $tenant === null ? 'sqlite' : 'tenant',
            'database.connections.tenant.database' => storage_path(($tenant ?? 'central') . '.sqlite'),
            'cache.prefix' => ($tenant ?? 'central') . ':',
        ]);
        DB::purge('tenant');
        Cache::forgetDriver();
    }
}
