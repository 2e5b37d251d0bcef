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

        if (Toml::of($plan->toml)->names(self::WORKER)) {
            return;
        }

        // What octane:start gives its workers. Laravel and packages look for LARAVEL_OCTANE.
        $seconds = (int) config('octane.max_execution_time', 30);
        $lines = 'worker = "' . self::WORKER . "\"\n"
            . 'env = { LARAVEL_OCTANE = "1", MAX_REQUESTS = "500", REQUEST_MAX_EXECUTION_TIME = "' . $seconds . '" }';
        $plan->addToWeb($lines);
        $plan->needsRestart = true;

        $result = Toml::of($plan->toml);
        $workers = array_filter($result->get('[web]', 'worker'));
        if (count($workers) !== 1 || count($result->get('[web]', 'env')) !== 1) {
            throw new InvalidArgumentException("In pogod.toml, give [web] this worker and env yourself.\n$lines");
        }

        $plan->todo[] = 'Stop octane:start. In deployments, replace octane:reload by `pogod php reload`.';
        if (config('octane.server') === 'swoole') {
            $plan->todo[] = "Do without Octane's tables, ticks and shared cache: only Swoole has them.";
        }
    }
}
