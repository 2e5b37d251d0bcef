<?php

declare(strict_types=1);

namespace Pogod\Laravel\Reports;

use Pogod\Attempts\Report;
use Pogod\Laravel\Current\CurrentJob;
use Pogod\Laravel\Current\LocalSteps;
use Pogod\Laravel\Framework\Caller;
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
        if ($job instanceof CurrentJob) {
            return $job->attemptReport();
        }

        self::$local ??= new WeakMap();

        // If StepsFake runs the job, its report is that of its steps.
        return LocalSteps::of($job)?->fakedReport() ?? self::$local[$job] ??= new Report();
    }
}
