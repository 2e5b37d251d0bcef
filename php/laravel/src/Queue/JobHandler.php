<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use __PHP_Incomplete_Class;
use Illuminate\Contracts\Queue\Job;
use Illuminate\Queue\CallQueuedHandler;
use Illuminate\Queue\Middleware\RateLimited;
use Illuminate\Queue\Middleware\WithoutOverlapping;
use Illuminate\Support\Facades\Log;
use Pogod\Laravel\Steps\Boundary;

/**
 * Laravel's handler for the jobs of pogod. It acts between a job's middleware, and its chain, batch and ack.
 *
 * @internal
 */
final class JobHandler extends CallQueuedHandler
{
    /** Seconds after which a half-done job is tried again, if its middleware would have dropped it. */
    private const RELEASE_FOR = 5;

    private bool $hasPassedMiddleware = false;

    /**
     * @param PogodJob             $job
     * @param array<string, mixed> $data
     */
    public function call(Job $job, array $data): void
    {
        parent::call($job, $data);

        if (!$this->hasPassedMiddleware && self::endsHalfDone($job)) {
            Log::warning("Job {$job->getJobId()} of [{$job->getQueue()}] is skipped, so its last steps are not done.");
        }
    }

    /** @param PogodJob $job */
    protected function dispatchThroughMiddleware(Job $job, mixed $command): mixed
    {
        if (!$command instanceof __PHP_Incomplete_Class && self::hasMiddleware($command)) {
            Boundary::addToBus(new Boundary());
        }
        $result = parent::dispatchThroughMiddleware($job, $command);

        // The next job of its chain, and the count of its batch, must not be lost with an open transaction.
        $job->endTransactions();

        // dontRelease() is meant for a second job, and not for the second half of one.
        if (!$this->hasPassedMiddleware && self::endsHalfDone($job) && self::neverReleases($command)) {
            $job->release(self::RELEASE_FOR);
        }

        return $result;
    }

    protected function resolveHandler(mixed $job, mixed $command): mixed
    {
        $this->hasPassedMiddleware = true;

        return parent::resolveHandler($job, $command);
    }

    /** The next job may have the same signalKey(). */
    protected function ensureNextJobInChainIsDispatched(mixed $command): void
    {
        $job = empty($command->chained) ? null : $command->job ?? null;

        $job instanceof PogodJob
            ? $job->succession()->during(fn () => parent::ensureNextJobInChainIsDispatched($command))
            : parent::ensureNextJobInChainIsDispatched($command);
    }

    private static function hasMiddleware(mixed $command): bool
    {
        return !empty($command->middleware) || (is_object($command) && method_exists($command, 'middleware'));
    }

    private static function endsHalfDone(PogodJob $job): bool
    {
        return !$job->isReleased() && !$job->hasFailed() && $job->attempt()?->isResumed();
    }

    private static function neverReleases(object $command): bool
    {
        $own = method_exists($command, 'middleware') ? $command->middleware() : [];
        $drops = static fn (mixed $one): bool => ($one instanceof RateLimited && !$one->shouldRelease)
            || ($one instanceof WithoutOverlapping && $one->releaseAfter === null);
        $isCancelled = isset($command->batchId) && $command->batch()?->cancelled();

        return !$isCancelled && array_filter([...$own, ...$command->middleware ?? []], $drops) !== [];
    }
}
