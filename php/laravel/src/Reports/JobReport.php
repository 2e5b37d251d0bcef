<?php

declare(strict_types=1);

namespace Pogod\Laravel\Reports;

use Pogod\Attempts\Report;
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
