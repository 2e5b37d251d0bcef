<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Facades\File;
use InvalidArgumentException;

/**
 * Makes Octane's worker for FrankenPHP the [web] worker.
 *
 * @internal
 */
final class Octane
{
    public const WORKER = 'vendor/laravel/octane/bin/frankenphp-worker.php';

    public static function isInstalled(): bool
    {
        return File::exists(base_path(self::WORKER));
    }

    public static function takeOver(Plan $plan): void
    {
        if (!self::isInstalled()) {
            throw new InvalidArgumentException(
                'There is no ' . self::WORKER . '. Run `composer require laravel/octane` first.',
            );
        }

        if (Toml::names($plan->toml, self::WORKER)) {
            return;
        }

        $web = Toml::tables($plan->toml, 'web')[0] ?? '';
        if (Toml::value($web, '(?:worker|env[\w.]*)') !== null || Toml::tables($plan->toml, 'web.env') !== []) {
            throw new InvalidArgumentException(
                "In pogod.toml, [web] has a worker or env already. Add Octane's by hand: see docs/worker-mode.md.",
            );
        }

        // What octane:start gives its workers. Laravel and packages look for LARAVEL_OCTANE.
        $plan->setWebWorker(self::WORKER, [
            'LARAVEL_OCTANE' => '1',
            'MAX_REQUESTS' => '500',
            'REQUEST_MAX_EXECUTION_TIME' => (string) (int) config('octane.max_execution_time', 30),
        ]);

        $plan->todo[] = 'Stop octane:start. In deployments, replace octane:reload by `pogod php reload`.';
        if (config('octane.server') === 'swoole') {
            $plan->todo[] = "Do without Octane's tables, ticks and shared cache: only Swoole has them.";
        }
    }
}
