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

    /** @throws InvalidArgumentException */
    public static function takeOver(Plan $plan): void
    {
        self::keepClosed($plan);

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

    /** Refuses to begin serving what a Caddyfile closes, until pogod.toml has rules. A node without a file checks that. */
    private static function keepClosed(Plan $plan): void
    {
        $before = (new Installation())->toml;
        if ($before !== null && self::areServed($before) || Toml::of($plan->toml)->has('[[web.rule]]')) {
            return;
        }

        $check = Toml::ask(['config', 'check', '--app=' . base_path(), '--data=' . sys_get_temp_dir()], public_path());
        if (preg_match_all('/^  (\S.*:\d+: .*)/m', (string) $check?->getErrorOutput(), $lines) > 0) {
            throw new InvalidArgumentException("pogod would serve what Caddy refuses.\n" . implode("\n", $lines[1])
                . "\nInstall with --queue-only, write a [[web.rule]] for each line, and then use --pages.");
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
