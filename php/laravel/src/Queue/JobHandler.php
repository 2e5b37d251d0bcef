<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use __PHP_Incomplete_Class;
use Illuminate\Bus\Batch;
use Illuminate\Contracts\Queue\Job;
use Illuminate\Queue\CallQueuedHandler;
use Illuminate\Queue\Middleware\RateLimited;
use Illuminate\Queue\Middleware\SkipIfBatchCancelled;
use Illuminate\Queue\Middleware\ThrottlesExceptions;
use Illuminate\Queue\Middleware\WithoutOverlapping;
use Illuminate\Support\Facades\Bus;
use Pogod\Laravel\Framework\Internals;
use Pogod\Laravel\Reports\Result;
use Pogod\Laravel\Unique\Debounce;
use Pogod\Laravel\Unique\LockNote;
use Pogod\Laravel\Unique\UntilProcessing;
use Pogod\Laravel\Unique\Verdict;
use Pogod\Steps\StepException;
use Throwable;
use WeakReference;

/**
 * Laravel's handler for the jobs of pogod. It acts between a job's middleware, and its chain, batch and ack.
 *
 * @internal
 */
final class JobHandler extends CallQueuedHandler
{
    /** Seconds after which a half-done job is tried again, if its middleware would have dropped it. */
    private const RELEASE_FOR = 5;

    /** The job and its middleware have returned. A job that deletes itself before that may go on for long. */
    public bool $hasReturned = false;

    /** Its last call has ended by an exception, which middleware may have caught. */
    public bool $hasThrown = false;

    private bool $hasPassedMiddleware = false;
    private ?Verdict $verdict = null;

    /** @var WeakReference<PogodJob> the job, which holds its handler */
    private WeakReference $job;

    /** A handler of the application or of another package stays. */
    public static function replace(mixed $handler, PogodJob $job): mixed
    {
        if (!is_object($handler) || $handler::class !== CallQueuedHandler::class) {
            return $handler;
        }

        $own = new self($handler->dispatcher, $handler->container);
        $own->job = WeakReference::create($job);

        return $own;
    }

    public function wasSkipped(): bool
    {
        return !$this->hasPassedMiddleware || $this->hasThrown;
    }

    /**
     * @param PogodJob $job
     *
     * @mago-expect analysis:incompatible-parameter-type replace() gives this handler only to a PogodJob
     */
    protected function dispatchThroughMiddleware(Job $job, mixed $command): mixed
    {
        if (!$command instanceof __PHP_Incomplete_Class && self::hasMiddleware($command)) {
            Internals::appendPipe(new Boundary());
        }
        $result = parent::dispatchThroughMiddleware($job, $command);

        // The next job of its chain, and the count of its batch, must not be lost with an open transaction.
        // @mago-expect analysis:possible-method-access-on-null fire() has begun the watch
        $job->transactions()->end($job);

        // A job that deletes itself in handle(), or for a certain exception, has ended on purpose.
        $isCutShort = !$this->hasPassedMiddleware || ($this->hasThrown && !$job->isDeleted());
        if ($isCutShort && self::endsHalfDone($job)) {
            // dontRelease() is meant for a second job, and not for the second half of one.
            !$this->hasPassedMiddleware && self::wasHeldUp($command)
                ? $job->release(self::RELEASE_FOR)
                : $job->failDespiteDelete(self::halfDone('its middleware'));
        }
        $this->hasReturned = true;

        return $result;
    }

    /**
     * @param PogodJob  $job
     * @param Throwable $e
     *
     * @mago-expect analysis:incompatible-parameter-type replace() gives this handler only to a PogodJob
     */
    protected function handleModelNotFound(Job $job, mixed $e): void
    {
        parent::handleModelNotFound($job, $e);
        if (!self::endsHalfDone($job)) {
            return;
        }

        // Without its models the job cannot be restored, so Laravel throws before it tells the batch or calls failed().
        $cause = self::halfDone('deleteWhenMissingModels', $e);
        rescue(static fn () => $job->failDespiteDelete($cause), report: false);
        self::batchOf($job)?->recordFailedJob((string) $job->uuid(), $cause);
    }

    /** @param PogodJob $job */
    protected function ensureSuccessfulBatchJobIsRecordedForMissingModel(mixed $job, mixed ...$more): void
    {
        if (!self::endsHalfDone($job)) {
            // @mago-expect analysis:non-existent-method only a Laravel that has it calls this
            parent::ensureSuccessfulBatchJobIsRecordedForMissingModel($job, ...$more);
        }
    }

    /** A newer job replaces only one that has not begun. */
    protected function commandShouldBeDebounced(mixed $command): bool
    {
        // @mago-expect analysis:non-existent-method only a Laravel that has it calls this
        $isReplaced = parent::commandShouldBeDebounced($command) && !$this->job->get()?->isResumed();
        $this->verdict = $isReplaced ? (new Debounce($command))->verdict() : Verdict::Run;

        return $this->verdict !== Verdict::Run;
    }

    /** @param PogodJob $job */
    protected function deleteDebouncedJob(mixed $job, mixed $command): void
    {
        if ($this->verdict === Verdict::Wait) {
            $job->postpone(Verdict::ASKS_AGAIN_AFTER);

            return;
        }

        Result::correctState($job, 'unknown');
        // @mago-expect analysis:non-existent-method only a Laravel that has it calls this
        parent::deleteDebouncedJob($job, $command);
    }

    protected function resolveHandler(mixed $job, mixed $command): mixed
    {
        $this->hasPassedMiddleware = true;
        $this->hasThrown = false;
        if ($job->attempts() > 1) {
            UntilProcessing::release($job);
        }

        return parent::resolveHandler($job, $command);
    }

    /** @mago-expect analysis:incompatible-parameter-count the further parameters are optional */
    protected function ensureUniqueJobLockIsReleased(mixed $command, mixed ...$more): void
    {
        $job = $this->job->get();
        if ($job?->isRecalled()) {
            return;
        }

        parent::ensureUniqueJobLockIsReleased($command, ...$more);
        // @mago-expect analysis:possibly-null-argument the job outlives its handler's call
        LockNote::release($job);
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

    /** A cancelled batch ends its jobs on purpose. */
    private static function endsHalfDone(PogodJob $job): bool
    {
        return !$job->isReleased() && !$job->hasFailed() && $job->isResumed() && !self::batchOf($job)?->cancelled();
    }

    private static function halfDone(string $skipper, ?Throwable $cause = null): StepException
    {
        $advice = 'To end it on purpose, return from handle().';

        return new StepException("The job is half done: $skipper has skipped its last steps. $advice", 0, $cause);
    }

    private static function batchOf(PogodJob $job): ?Batch
    {
        $id = $job->payload()['data']['batchId'] ?? null;

        return is_string($id) ? Bus::findBatch($id) : null;
    }

    /** Whether only dontRelease() can have stopped the job. Other middleware may have skipped it on purpose. */
    private static function wasHeldUp(object $command): bool
    {
        $own = method_exists($command, 'middleware') ? $command->middleware() : [];
        $neverSkips = static fn (mixed $one): bool => $one instanceof RateLimited
            || $one instanceof WithoutOverlapping
            || $one instanceof ThrottlesExceptions
            || $one instanceof SkipIfBatchCancelled;

        return collect($own)->concat($command->middleware ?? [])->every($neverSkips);
    }
}
