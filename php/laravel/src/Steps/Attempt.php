<?php

declare(strict_types=1);

namespace Pogod\Laravel\Steps;

use Closure;
use Illuminate\Support\Facades\Log;
use LogicException;
use Pogod\Laravel\Queue\PogodJob;
use Pogod\Steps;
use Pogod\Steps\Journal;
use Pogod\Steps\NodeJournal;
use Pogod\Steps\Suspended;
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
    private readonly NodeJournal $node;
    private readonly Steps $steps;

    /** The sleep or the wait that the node is yet to be told of. */
    private ?Closure $suspension = null;

    /** The job was deleted from outside, or is another worker's now. */
    private bool $isLost = false;

    /** Code runs that is no part of the handler, such as failed(). */
    private bool $isAside = false;

    public function __construct(
        private readonly PogodJob $job,
        private readonly string $lease,
        private readonly ChildLocks $locks,
    ) {
        $this->node = new NodeJournal($job->getQueue(), $lease);
        $this->steps = new Steps($this);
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
            if ($this->node->hasEnded('step', $name)) {
                return $this->node->step($name, $work);
            }

            self::refuseTransaction($name);

            return $this->locks->around(
                fn () => $this->node->step($name, fn () => $this->work($name, $work)),
                // Only a new journal asks the node again.
                fence: fn () => (new NodeJournal($this->job->getQueue(), $this->lease))->hasEnded('step', $name),
            );
        });
    }

    public function sleep(string $name, float $seconds): void
    {
        $this->pass('sleep', $name, fn () => $this->node->sleep($name, $seconds));
    }

    public function waitFor(string $name, ?float $timeout): ?string
    {
        return $this->pass('signal', $name, fn () => $this->node->waitFor($name, $timeout));
    }

    /** True if the job sleeps, waits or is lost. Nothing that its handler does can change that. */
    public function hasLeft(): bool
    {
        return $this->suspension !== null || $this->isLost;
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
        try {
            $this->suspension?->__invoke();
        } catch (Suspended $e) {
            $this->noteLoss($e);

            return true;
        } catch (Throwable $e) {
            $this->suspension = null;

            throw $e;
        }

        return $this->isLost;
    }

    /** Calls code whose pushes do not belong to the step that it may interrupt. */
    public function aside(Closure $code): void
    {
        $before = $this->isAside;
        $this->isAside = true;
        try {
            ChildLocks::without(function_exists('pogo_queue_uncollected')
                ? fn () => pogo_queue_uncollected($code)
                : $code);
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
        self::refuseTransaction($name);

        return $result;
    }

    /** @param 'sleep'|'signal' $kind */
    private function pass(string $kind, string $name, Closure $call): ?string
    {
        return $this->ask(function () use ($kind, $name, $call): ?string {
            if ($this->node->hasEnded($kind, $name)) {
                return $call();
            }

            $this->suspension = $call;
            $this->job->postpone();

            throw new Suspended("$kind \"$name\": the job goes on later");
        });
    }

    /** @param Closure(): ?string $question */
    private function ask(Closure $question): ?string
    {
        if ($this->job->isDeletedOrReleased() || $this->job->hasFailed()) {
            throw new Suspended('the job has failed, or was released or deleted, so its handler ends here');
        }

        try {
            return $question();
        } catch (Suspended $e) {
            $this->noteLoss($e);
            if ($e->isLost) {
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

    /** A rollback would undo the writes of a finished step, and drop the jobs that wait for the commit. */
    private static function refuseTransaction(string $name): void
    {
        if (app()->bound('db.transactions') && app('db.transactions')->callbackApplicableTransactions()->isNotEmpty()) {
            throw new LogicException("step \"$name\" is within a transaction: begin and commit that inside the step");
        }
    }
}
