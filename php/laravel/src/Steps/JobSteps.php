<?php

declare(strict_types=1);

namespace Pogod\Laravel\Steps;

use Closure;
use Illuminate\Support\Facades\Log;
use Pogod\Attempts\Attempt;
use Pogod\Attempts\Outcome;
use Pogod\Children\FanOut;
use Pogod\Laravel\Current\CurrentJob;
use Pogod\Laravel\Reports\EncryptedResults;
use Pogod\Scopes\Scopes;
use Pogod\Scopes\StepScope;
use Pogod\Steps;
use Pogod\Steps\ChildrenFailed;
use Pogod\Steps\DeferringJournal;
use Pogod\Steps\Record;
use Pogod\Steps\Suspended;
use Pogod\Transactions\Watch;
use Throwable;

/**
 * The steps of a job's attempt on pogod. To Laravel, a job that sleeps or waits is postponed.
 *
 * @internal
 */
final class JobSteps extends DeferringJournal
{
    private readonly Steps $steps;
    private readonly StepLocks $locks;
    private readonly AwaitedJobs $awaited;

    /** Code runs that is no part of the handler, such as failed(). */
    private bool $isAside = false;

    /** Set once the job was deleted from outside, or is another worker's. */
    private ?Suspended $loss = null;

    /** @param Watch $transactions no step may run within these */
    public function __construct(
        private readonly CurrentJob $job,
        Attempt $attempt,
        private readonly Watch $transactions,
    ) {
        parent::__construct($attempt, $job->succession());
        $this->steps = (new Steps($this))->refuseWithin($transactions);
        $this->locks = new StepLocks($job, $this->keptNow(...));
        $this->awaited = new AwaitedJobs($job, $this->keptNow(...));
    }

    /** For a job that fails: takes back what a step of any attempt has left half done. */
    public static function takeBack(CurrentJob $job): void
    {
        rescue((new StepLocks($job, $job->keptSteps(...)))->freeLeftovers(...), report: false);
        rescue((new AwaitedJobs($job, $job->keptSteps(...)))->settle(...));
    }

    /** Null for code that is no part of the handler. */
    public function steps(): ?Steps
    {
        return $this->isAside ? null : $this->steps;
    }

    public function step(string $name, callable $work): string
    {
        if (Record::isRethrow($name)) { // the handler has ended, and may have released or failed its job
            return parent::step($name, $work);
        }

        return $this->ask(function () use ($name, $work): string {
            if ($this->kept->has('step', $name)) {
                $this->settleAwaited();
            }

            return parent::step($name, $work);
        });
    }

    public function all(FanOut $fan): array
    {
        try {
            $results = $this->ask(fn (): array => parent::all($fan));
        } catch (ChildrenFailed $e) {
            rescue(fn () => $this->locks->freeChildren($fan->name));

            throw $e;
        }
        rescue(fn () => $this->locks->forgetChildren($fan->name));

        return $results;
    }

    public function hasEnded(string $kind, string $name): bool
    {
        return $this->ask(fn (): bool => parent::hasEnded($kind, $name));
    }

    /** For an exception that leaves the handler. It fails the job if each further attempt would throw it too. */
    public function failIfHopeless(Throwable $e): void
    {
        $this->noteFailure($e);
        if ($this->steps->forbidsRetry($e) && !$this->job->hasFailed()) {
            $this->job->fail($e);
        }
    }

    /** See Steps::noteFailure(). */
    public function noteFailure(Throwable $e): void
    {
        $this->steps->noteFailure($e);
    }

    /** True if the job sleeps, waits or is lost. Nothing that its handler does can change that. */
    public function hasLeft(): bool
    {
        return $this->deferred !== null || $this->loss !== null;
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
     * Call it when the job and its middleware have returned. It ends the attempt if the handler has left.
     *
     * @throws \Pogod\Steps\StepException if the node refuses the sleep or the wait
     */
    public function finish(): void
    {
        $isDone = $this->job->isDeleted() && !$this->job->isReleased();
        if ($this->hasLeft()) {
            // @mago-expect analysis:possibly-null-argument a job that has left is lost or suspended
            $this->noteLoss($this->endAttempt($this->loss ?? $this->steps->suspension()));
        } elseif ($isDone && ($this->job->attempts() > 1 || $this->job->isRetried())) {
            // An earlier attempt may have died in a step that this one has not reached.
            rescue($this->locks->freeLeftovers(...));
            rescue($this->settleAwaited(...));
        }
    }

    /** Calls code whose pushes do not belong to the step that it may interrupt. */
    public function aside(Closure $code): void
    {
        $before = $this->isAside;
        $this->isAside = true;
        try {
            Scopes::outsideStep($code);
        } finally {
            $this->isAside = $before;
        }
    }

    protected function work(StepScope $step, callable $work): string
    {
        $this->locks->subscribeTo($step);
        $this->awaited->subscribeTo($step);

        $result = parent::work($step, fn (): string => $this->withAlarmAside($work));
        if (($this->job->hasFailed() || $this->job->isReleased()) && !Record::isRethrow($step->name)) {
            throw new Suspended("step \"$step->name\" has failed or released its job, and is not finished");
        }
        rescue(fn () => $this->awaited->noteKeyed($step)); // an error must not make the step's work run again

        $isSecret = !Record::is($step->name) && EncryptedResults::areNeededBy($this->job);

        return $isSecret ? EncryptedResults::seal($result) : $result;
    }

    protected function suspend(string $kind, string $name, Outcome $outcome): ?string
    {
        return $this->ask(fn (): ?string => parent::suspend($kind, $name, $outcome));
    }

    /** queue:work handles a time-out in the middle of the step, and then ends the process. */
    private function withAlarmAside(callable $work): string
    {
        $onAlarm = function_exists('pcntl_signal') ? pcntl_signal_get_handler(SIGALRM) : null;
        if (!$onAlarm instanceof Closure) {
            return $work();
        }

        pcntl_signal(SIGALRM, fn (mixed ...$signal) => $this->aside(fn () => $onAlarm(...$signal)), true);
        try {
            return $work();
        } finally {
            pcntl_signal(SIGALRM, $onAlarm, true);
        }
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
        if ($e->isLost && $this->loss === null) {
            $this->loss = $e;
            Log::warning("Job {$this->job->getJobId()} of [{$this->job->getQueue()}] stops at {$e->getMessage()}");
        }
    }

    /** The attempt that has kept the last step may have died just after that. */
    private function settleAwaited(): void
    {
        if ($this->transactions->open() === []) {
            $this->awaited->settle();
        }
    }
}
