<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Str;
use InvalidArgumentException;
use Pogod\Laravel\Horizon\Supervisor;
use Pogod\Laravel\Settings\OutboxSettings;
use Pogod\Laravel\Settings\Replaced;

/**
 * Finds the connections of --from. pogod.toml remembers them, because .env is not in version control.
 *
 * @internal
 */
final class FromOption
{
    private const COMMENT = '# Written by pogod:install --from=';

    /** @return non-empty-list<string> those of the option, and then those of Horizon's supervisors */
    public static function named(string $option, ?string $horizonEnvironment): array
    {
        $holdsJobs = fn (string $name): bool => !in_array(self::driver($name), ['pogod', 'sync', 'null'], true);
        // @mago-expect analysis:invalid-argument PHP makes a string of a number here
        $known = array_filter(array_keys(config('queue.connections')), $holdsJobs);
        $names = array_map(Replaced::present(...), OutboxSettings::namesIn($option));
        if ($names === [] || array_diff($names, $known) !== []) {
            throw new InvalidArgumentException("--from cannot take \"$option\". Choose among the connections: "
                . implode(', ', $known) . '.');
        }

        // A supervisor may take its connection from this machine's .env, but Horizon works only with Redis.
        $supervisors = $horizonEnvironment ? rescue(fn () => Supervisor::allIn($horizonEnvironment), [], false) : [];
        $others = array_map(fn (Supervisor $one): string => $one->text('connection'), $supervisors);
        $others = array_filter($others, fn (string $name): bool => self::driver($name) === 'redis');

        return array_values(array_unique([...$names, ...$others]));
    }

    /** @return list<string> */
    public static function remembered(string $toml): array
    {
        $written = Str::before(explode(self::COMMENT, $toml)[1] ?? '', "\n");

        return Replaced::names() ?: OutboxSettings::namesIn($written);
    }

    /** For a new pogod.toml. */
    public static function complete(Plan $plan, array $names): void
    {
        $plan->toml = self::COMMENT . implode(',', $names) . "\n$plan->toml";
    }

    private static function driver(string $name): ?string
    {
        return config('queue.connections.' . Replaced::former($name) . '.driver');
    }
}
