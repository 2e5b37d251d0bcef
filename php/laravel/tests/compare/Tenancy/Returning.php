<?php

declare(strict_types=1);

namespace App\Compare\Tenancy;

use Illuminate\Queue\Events\JobFailed;
use Illuminate\Queue\Events\JobProcessed;
use Illuminate\Queue\Events\JobProcessing;
use Illuminate\Support\Facades\Event;

/** Switches back after a job that is done or has failed, but not before a retry, in the way of stancl/tenancy. */
final class Returning extends Tenancy
{
    public static function listen(): void
    {
        self::markPayloads();

        Event::listen(fn (JobProcessing $event) => self::switchTo($event->job->payload()[self::class] ?? null));
        Event::listen([JobProcessed::class, JobFailed::class], fn () => self::switchTo(null));
    }
}
