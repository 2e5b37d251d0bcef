<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Facades\File;

/**
 * Decides whether the node serves the pages.
 *
 * @internal
 */
final class PagesSetup
{
    public static function areServed(string $toml): bool
    {
        return Toml::value(Toml::tables($toml, 'web')[0] ?? '', 'enabled') !== 'false';
    }

    /** For a new pogod.toml. */
    public static function leave(Plan $plan): void
    {
        $plan->toml = Toml::withLines($plan->toml, 'web', 'enabled = false             # whether pogod serves pages');
        $plan->urgent[] = "php-fpm and artisan dispatch through the node's socket. If they run as another user than "
            . 'the node, set [node] group and socket: see "How do other users push?" in docs/operations.md.';
    }

    public static function takeOver(Plan $plan): void
    {
        if (!self::areServed($plan->toml)) {
            $plan->toml = Toml::withTrue($plan->toml, 'web', 'enabled');
            $plan->needsRestart = true;
            $plan->todo[] = 'Try the pages at [web] listen, by default 127.0.0.1:8080. Then let nginx pass requests '
                . 'there and set [web] trusted_proxies, or set [web] domains and stop nginx. See docs/web.md.';
        }

        $others = array_diff(array_map(basename(...), File::glob(public_path('*.php')) ?: []), ['index.php']);
        if ($others !== []) {
            $plan->todo[] = 'Of public/, only index.php runs. Add to [web] scripts what visitors need of: '
                . implode(', ', $others) . '.';
        }
    }
}
