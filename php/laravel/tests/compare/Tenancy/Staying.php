<?php

declare(strict_types=1);

namespace App\Compare\Tenancy;

use Illuminate\Queue\Events\JobProcessing;
use Illuminate\Support\Facades\Event;

/** Switches before each job and stays with that tenant, in the way of spatie/laravel-multitenancy. */
final class Staying extends Tenancy
{
    public static function listen(): void
    {
        self::markPayloads();

        Event::listen(fn (JobProcessing $event) => self::switchTo($event->job->payload()[self::class] ?? null));
    }
}
