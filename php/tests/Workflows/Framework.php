<?php

declare(strict_types=1);

namespace Pogod\Tests\Workflows;

use Pogod\JobStatus;

/**
 * An application and its commands. It has one kind of job, which gives its plan to Player, and notes "failed" when it
 * has failed for good. A command may find its job gone.
 */
interface Framework
{
    /** Whether it has failed() and WithoutOverlapping. */
    public function isLaravel(): bool;

    /** @param list<array> $plans */
    public function dispatch(array $plans): void;

    /** @param list<object>|null $jobs as pogod lists them, the newest first; null: all */
    public function retry(?array $jobs): void;

    /**
     * False if only pogod has such a command.
     *
     * @param list<object> $jobs
     */
    public function retryFromStart(array $jobs): bool;

    public function forget(object $job): void;

    /** Removes all failed jobs, or with $onlyOld those that the framework's command takes for old. */
    public function flush(bool $onlyOld): void;

    public function restartWorkers(): void;

    /** What the application reads for a handle. */
    public function statusOf(string $handle): JobStatus;
}
