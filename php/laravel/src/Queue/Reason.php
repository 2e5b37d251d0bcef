<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Queue\MaxAttemptsExceededException;
use Illuminate\Queue\TimeoutExceededException;
use Throwable;

/**
 * Translates between exceptions and the reason that pogod keeps with a failed job.
 *
 * @internal
 */
final class Reason
{
    /** Marks a failure for which failed() has been called. */
    private const PREFIX = 'Laravel: ';

    public static function of(?Throwable $e): string
    {
        $text = $e ? self::headline($e) . "\n" . $e->getTraceAsString() : 'the job was marked as failed';

        return mb_strcut(mb_scrub(self::PREFIX . $text, 'UTF-8'), 0, 8 << 10);
    }

    public static function headline(Throwable $e): string
    {
        return get_debug_type($e) . ": {$e->getMessage()} in {$e->getFile()}:{$e->getLine()}";
    }

    public static function isLaravels(string $reason): bool
    {
        return str_starts_with($reason, self::PREFIX);
    }

    /** What failed() gets for an attempt that the node has ended. The classes are those of queue:work. */
    public static function toException(string $reason, PogodJob $job): MaxAttemptsExceededException
    {
        $e = str_starts_with($reason, 'timed out')
            ? new TimeoutExceededException("{$job->resolveName()} has $reason.")
            : new MaxAttemptsExceededException("{$job->resolveName()} did not finish: $reason");
        $e->job = $job;

        return $e;
    }
}
