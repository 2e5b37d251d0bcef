<?php

declare(strict_types=1);

namespace Pogod\Laravel\Steps;

use Illuminate\Contracts\Mail\Mailable;
use Illuminate\Notifications\Notification;
use Illuminate\Queue\Jobs\FakeJob;
use Illuminate\Queue\Jobs\SyncJob;
use Pogod\Laravel\Current\CurrentJob;
use Pogod\Laravel\Framework\Caller;
use Pogod\Laravel\Reports\JobReport;
use Pogod\Laravel\StepsFake;
use Pogod\Scopes\Scopes;
use Pogod\Steps;
use Pogod\Steps\InlineJournal;

/**
 * The steps of a job on the sync driver, or of an object that no driver runs. Nothing keeps them.
 *
 * They are not bound to a job of pogod around them: it would start again from its top after their sleeps, and may not
 * expect that.
 *
 * @internal
 */
final class InlineSteps
{
    public static function of(object $handler, ?object $job): Steps
    {
        $outer = Caller::outermost(CurrentJob::class);
        $isLocalSync = $outer === null && $job instanceof SyncJob && app()->bound('env') && app('env') === 'local';
        $skipsWaits = $isLocalSync || $job instanceof FakeJob || self::isTest();

        // A retry of the outer job skips a step of its own, with all that is in it. Its failed() has no retry.
        $wouldRepeat = $outer !== null && !$outer->hasFailed() && Scopes::step() === null;
        $why = $handler::class . ' ' . self::advice($handler, $job);

        return new Steps(new InlineJournal(
            JobReport::of($job ?? $handler),
            whyNoWaits: $skipsWaits ? null : $why,
            whyNoSteps: $wouldRepeat ? "$why Or call it within a step of the job that runs it." : null,
        ));
    }

    /** A unit test may have no application. */
    private static function isTest(): bool
    {
        return !app()->bound('env') || app('env') === 'testing' || app()->bound(StepsFake::class);
    }

    private static function advice(object $handler, ?object $job): string
    {
        return match (true) {
            $handler instanceof Mailable, $handler instanceof Notification =>
                'has steps, which only a job or a listener can keep. Move them to a job that sends it.',
            $job !== null => 'runs synchronously. Dispatch it to a connection of pogod.',
            default => 'does not run as a queued job. Dispatch it to pogod, or pass it a job and call its steps.',
        };
    }
}
