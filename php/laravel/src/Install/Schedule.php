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
        if (Toml::of($plan->toml)->names(self::SCRIPT)) {
            return;
        }

        $table = Plan::stub('schedule.toml');
        if (in_array('laravel', Toml::of($plan->toml)->get('[[schedule]]', 'name'), true)) {
            $table = str_replace('"laravel"', '"laravel-scheduler"', $table);
        }

        $plan->append($table);
        $plan->urgent[] = 'Take schedule:run out of the crontab before the node reads pogod.toml, or tasks run twice.';
    }
}
