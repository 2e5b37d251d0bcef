<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Str;
use InvalidArgumentException;

/**
 * Decides whether the node serves the pages.
 *
 * @internal
 */
final class PagesSetup
{
    public static function areServed(string $toml): bool
    {
        return Toml::of($toml)->get('[web]', 'enabled') !== [false];
    }

    public static function takeOver(Plan $plan): void
    {
        $enabled = Toml::of($plan->toml)->get('[web]', 'enabled')[0] ?? true;
        if (is_string($enabled)) {
            $plan->todo[] = "In pogod.toml, [web] enabled is $enabled. Pages are served only where that is true.";
        } elseif (!$enabled) {
            $plan->toml = self::switchedOn($plan->toml);
            $plan->needsRestart = true;
            $plan->todo[] = 'Try the pages at [web] listen, by default 127.0.0.1:8080. Then let nginx pass requests '
                . 'there and set [web] trusted_proxies, or set [web] domains and stop nginx. '
                . 'See `pogod help docs/web.md`.';
        }
    }

    private static function switchedOn(string $toml): string
    {
        $lines = explode("\n", $toml);
        $index = (int) Str::afterLast(Toml::of($toml)->get('[web]', 'enabled', 'where')[0], ':') - 1;
        $lines[$index] = preg_replace('/enabled\W+\Kfalse/', 'true', $lines[$index] ?? '', 1);
        $toml = implode("\n", $lines);

        return self::areServed($toml) ? $toml : throw new InvalidArgumentException('Set [web] enabled = true by hand.');
    }
}
