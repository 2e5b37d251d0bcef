<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dashboard;

use Illuminate\Routing\Route;
use Illuminate\Support\Collection;
use Laravel\Pulse\Pulse;
use Laravel\Telescope\Telescope;

/**
 * Keeps what an open dashboard reads out of Telescope and Pulse. Changes and exceptions are still recorded.
 *
 * It adds filters, and changes no settings: their lists of paths cannot tell one domain from another. Tracers need
 * nothing here, because the page's own headers ask them not to sample.
 *
 * @internal
 */
final class Monitors
{
    public static function filterTelescope(): void
    {
        // With only_paths, the application has said itself what it wants to see.
        if (!config('telescope.enabled') || config('telescope.only_paths') || !class_exists(Telescope::class)) {
            return;
        }

        Telescope::filterBatch(static fn (Collection $entries): bool =>
            !self::isReading() || $entries->contains('type', 'exception'));
    }

    public static function filterPulse(Pulse $pulse): void
    {
        $pulse->filter(static fn (object $entry): bool => !self::isReading() || $entry->type === 'exception');
    }

    private static function isReading(): bool
    {
        $route = request()->route();

        return $route instanceof Route && Routes::has($route) && request()->isMethodSafe();
    }
}
