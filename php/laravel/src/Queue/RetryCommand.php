<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Queue\Console\RetryCommand as LaravelCommand;

/**
 * queue:retry, which lets the node retry a job that it keeps. So the old id leads to the new job, and earlier attempts
 * stay. Laravel would push a copy, which has nothing to do with the failed job.
 *
 * @internal
 */
final class RetryCommand extends LaravelCommand
{
    /** A command of the application or of another package stays. */
    public static function replace(object $command): object
    {
        return $command::class === LaravelCommand::class ? new self() : $command;
    }

    /** @param \stdClass $job */
    protected function retryJob(mixed $job): void
    {
        $failer = $this->laravel['queue.failer'];
        if (!$failer instanceof FailedJobs || !$failer->retryInPlace($job)) {
            parent::retryJob($job);
        }
    }
}
