<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Illuminate\Queue\MaxAttemptsExceededException;

/**
 * What failed() gets for a job whose last try was cut off, as by a power cut, before or after it ran.
 *
 * The message names no job, so that the dashboard shows all of them as one reason.
 */
final class InDoubtException extends MaxAttemptsExceededException
{
    /** Makes the exception for a job. pogod's worker calls it. */
    public static function forJob(mixed $job): static
    {
        $e = new self('The job may or may not have run, because its node ended without a record.');
        $e->job = $job;

        return $e;
    }
}
