<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

/**
 * Lets pogod run Laravel's scheduler.
 *
 * @internal
 */
final class Schedule
{
    public const SCRIPT = 'scheduler-worker.php';

    public static function takeOver(Plan $plan): void
    {
        $plan->scripts[] = self::SCRIPT;
        if (Toml::names($plan->toml, self::SCRIPT)) {
            return;
        }

        $names = array_map(
            static fn (string $table): ?string => Toml::value($table, 'name'),
            Toml::tables($plan->toml, 'schedule'),
        );
        $table = Plan::stub('schedule.toml');
        if (in_array('laravel', $names, true)) {
            $table = str_replace('"laravel"', '"laravel-scheduler"', $table);
        }

        $plan->toml .= "\n$table";
        $plan->urgent[] = 'Take schedule:run out of the crontab before the node reads pogod.toml, or tasks run twice.';
    }
}
