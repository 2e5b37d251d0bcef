<?php

declare(strict_types=1);

namespace Pogod\Laravel\Reports;

use Pogod\Attempts\Report;
use Pogod\Laravel\Caller;
use Pogod\Laravel\Queue\PogodJob;
use Pogod\Laravel\SharedCode;
use Pogod\Laravel\Steps\Handler;
use WeakMap;

/**
 * Finds the report of a running job, on any driver.
 *
 * @internal
 */
final class JobReport
{
    /** @var WeakMap<object, Report>|null of jobs that run without pogod */
    private static ?WeakMap $local = null;

    /** The driver's job. Laravel does not give that to a queued mail or notification. */
    public static function jobOf(object $handler): ?object
    {
        if ($handler->job !== null) {
            return $handler->job;
        }
        $running = Caller::now()->job;

        return ($running?->payload()['displayName'] ?? null) === $handler::class ? $running : null;
    }

    /** @param object $job the driver's, or the handler itself if no driver runs it */
    public static function of(object $job): Report
    {
        if ($job instanceof PogodJob) {
            return $job->attemptReport();
        }

        SharedCode::load(); // a unit test may have no application
        self::$local ??= new WeakMap();

        return Handler::fakedReport($job) ?? self::$local[$job] ??= new Report();
    }
}
