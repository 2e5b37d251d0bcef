<?php

declare(strict_types=1);

namespace Pogod\Laravel\Steps;

use Closure;
use Illuminate\Support\Facades\Log;
use Pogod\Laravel\Queue\PogodJob;
use Pogod\Node\Collector;
use Pogod\Node\Extension;
use Pogod\Node\Lease;
use Pogod\Steps;
use Pogod\Steps\DeferringJournal;
use Pogod\Steps\Journal;
use Pogod\Steps\Kept;
use Pogod\Steps\StepRequest;
use Pogod\Steps\Suspended;
use Pogod\Transactions\Watch;
use Throwable;

/**
 * One attempt of a job with steps, on pogod.
 *
 * To Laravel, a job that sleeps or waits is postponed. The node is told only when the job's middleware has returned:
 * any sooner, a signal could bring the job to another worker while it still holds the lock of WithoutOverlapping.
 *
 * @internal
 */
final class Attempt implements Journal
{
    private readonly DeferringJournal $node;
    private readonly Steps $steps;

    /** The job was deleted from outside, or is another worker's now. */
    private bool $isLost = false;

    /** Code runs that is no part of the handler, such as failed(). */
    private bool $isAside = false;

    public function __construct(
        private readonly PogodJob $job,
        private readonly Lease $lease,
        private readonly ChildLocks $locks,
        private readonly ChildJobs $children,
        private readonly Watch $transactions,
    ) {
        $this->node = new DeferringJournal($lease, $job->succession(), $children->beforeKeeping(...));
        $this->steps = (new Steps($this))->refuseWithin($transactions);
        Boundary::addToBus(new Boundary());
    }

    /** Null for code that is no part of the handler. */
    public function steps(): ?Steps
    {
        return $this->isAside ? null : $this->steps;
    }

    public function step(string $name, callable $work): string
    {
        return $this->ask(function () use ($name, $work): string {
            $step = fn (): string => $this->node->step($name, fn () => $this->work($name, $work));
            if ($this->node->hasEnded('step', $name)) {
                $this->settleChildren();

                return $step();
            }

            return $this->locks->around(
                fn (): string => $this->children->around($name, $step, $this->keptNow(...)),
                fence: fn () => $this->keptNow()->has('step', $name),
            );
        });
    }

    public function sleep(string $name, float $seconds): void
    {
        $this->ask(fn () => $this->node->sleep($name, $seconds));
    }

    public function waitFor(string $name, ?float $timeout): ?string
    {
        return $this->ask(fn (): ?string => $this->node->waitFor($name, $timeout));
    }

    public function hasEnded(string $kind, string $name): bool
    {
        return $this->ask(fn (): bool => $this->node->hasEnded($kind, $name));
    }

    public function results(): array
    {
        return $this->node->results();
    }

    /** Whether an earlier attempt has got into the handler, and has finished a step, slept or waited. */
    public function isResumed(): bool
    {
        $answer = StepRequest::patiently($this->lease->steps(...));
        $hasNone = $answer->isTooNew() || $answer->says('not_held');
        $steps = $hasNone ? [] : StepRequest::expect('the finished steps', $answer)['steps'];

        return array_filter(array_column($steps, 'attempt')) !== [];
    }

    /** Fails the job for a step that no attempt can keep. */
    public function failIfHopeless(Throwable $e): void
    {
        if ($this->steps->forbidsRetry($e) && !$this->job->hasFailed()) {
            $this->job->fail($e);
        }
    }

    /** True if the job sleeps, waits or is lost. Nothing that its handler does can change that. */
    public function hasLeft(): bool
    {
        return $this->node->hasDeferred() || $this->isLost;
    }

    /** True if the attempt was over before the exception, which then counts for nothing. */
    public function absorbs(Throwable $e): bool
    {
        $isOver = $this->steps->suspension() !== null;
        if ($isOver && !$e instanceof Suspended) {
            report($e);
        }

        return $isOver;
    }

    /**
     * Tells the node of the sleep or the wait. False: the job is still to be put back, as when its signal has come.
     *
     * @throws \Pogod\Steps\StepException if the node refuses
     */
    public function suspend(): bool
    {
        $end = $this->node->suspend();
        if ($end) {
            $this->noteLoss($end);
        }
        if ($this->isLost && !Extension::isLoaded()) {
            $this->lease->release(0); // a cancelled job stays reserved until its remote worker lets it go
        }

        return $end !== null || $this->isLost;
    }

    /** For a job that is done. An earlier attempt may have died in a step that this one has not reached. */
    public function tidyUp(): void
    {
        if ($this->job->attempts() > 1 || $this->job->isRetried()) {
            rescue($this->locks->freeAll(...));
            rescue($this->settleChildren(...));
        }
    }

    /** Calls code whose pushes do not belong to the step that it may interrupt. */
    public function aside(Closure $code): void
    {
        $before = $this->isAside;
        $this->isAside = true;
        try {
            ChildLocks::without(static fn () => Collector::bypass($code));
        } finally {
            $this->isAside = $before;
        }
    }

    /** @param callable(): string $work */
    private function work(string $name, callable $work): string
    {
        // queue:work handles a time-out in the middle of the step, and then ends the process.
        $onAlarm = function_exists('pcntl_signal') ? pcntl_signal_get_handler(SIGALRM) : null;
        if ($onAlarm instanceof Closure) {
            pcntl_signal(SIGALRM, fn (mixed ...$signal) => $this->aside(fn () => $onAlarm(...$signal)), true);
        }

        try {
            $result = $work();
        } finally {
            if ($onAlarm instanceof Closure) {
                pcntl_signal(SIGALRM, $onAlarm, true);
            }
        }

        if ($this->job->hasFailed() || $this->job->isReleased()) {
            throw new Suspended("step \"$name\" has failed or released its job, and is not finished");
        }

        return $result;
    }

    private function ask(Closure $question): mixed
    {
        if ($this->job->isDeletedOrReleased() || $this->job->hasFailed()) {
            throw new Suspended('the job has failed, or was released or deleted, so its handler ends here');
        }

        try {
            return $question();
        } catch (Suspended $e) {
            $this->noteLoss($e);
            if ($this->hasLeft()) {
                $this->job->postpone();
            }

            throw $e;
        }
    }

    private function noteLoss(Suspended $e): void
    {
        if ($e->isLost) {
            $this->isLost = true;
            Log::warning("Job {$this->job->getJobId()} of [{$this->job->getQueue()}] stops at {$e->getMessage()}");
        }
    }

    /** The attempt that has kept the last step may have died just after that. */
    private function settleChildren(): void
    {
        if ($this->transactions->open() === []) {
            $this->children->settle($this->keptNow());
        }
    }

    private function keptNow(): Kept
    {
        return new Kept($this->lease->steps(...));
    }
}
