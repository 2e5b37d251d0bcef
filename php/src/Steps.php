<?php

declare(strict_types=1);

namespace Pogod;

use Closure;
use DateInterval;
use DateTimeImmutable;
use DateTimeInterface;
use Pogod\Answers\Limits;
use Pogod\Attempts\Report;
use Pogod\Attempts\Value;
use Pogod\Children\Dispatcher;
use Pogod\Children\FanOut;
use Pogod\Children\PlainDispatcher;
use Pogod\Steps\ChildrenFailed;
use Pogod\Steps\Fake;
use Pogod\Steps\Journal;
use Pogod\Steps\NodeJournal;
use Pogod\Steps\Record;
use Pogod\Steps\StepException;
use Pogod\Steps\StepFailed;
use Pogod\Steps\StepRunner;
use Pogod\Steps\Suspended;
use Pogod\Steps\Tries;
use Pogod\Transactions\Watch;
use Throwable;
use ValueError;

/**
 * The steps of a job, as one attempt sees them. A handler runs from its top at each attempt, and goes past whatever the
 * job has finished before. A name may be used only once in a job.
 */
final class Steps
{
    private readonly StepRunner $passage;
    private ?Dispatcher $dispatcher = null;

    /** @internal */
    public function __construct(private readonly Journal $journal)
    {
        $this->passage = new StepRunner($journal);
    }

    /**
     * Calls $work, unless the job has finished this step before. Jobs that it pushes are pushed with its result, once.
     * If the attempt ends before the result is kept, the next one calls $work again.
     *
     * @param callable(): mixed $work
     *
     * @return mixed what $work has returned, as json_decode() gives it back: objects become arrays
     *
     * @throws StepException if the result cannot be kept; if no attempt could keep it, the job fails at once
     */
    public function step(string $name, callable $work): mixed
    {
        $step = fn (callable $work): mixed => $this->passage->step($name, $work);

        return $this->passage->catchable($name, $work, $step);
    }

    /**
     * Runs a step that has tries of its own. After an exception of $work the job sleeps for the back-off, and spends no
     * attempt. A crash or a time-out still spends one.
     *
     * @param callable(): mixed                $work
     * @param int                              $tries   1 to 100
     * @param int|float|list<int|float>        $backoff seconds before the 2nd, 3rd, ... try; the last repeats
     * @param (callable(Throwable): bool)|null $when    an exception for which it is false leaves as it does step()
     *
     * @throws StepFailed after the last try
     */
    public function tryStep(
        string $name,
        callable $work,
        int $tries = 3,
        int|float|array $backoff = 0,
        ?callable $when = null,
    ): mixed {
        $all = new Tries($this->passage, $name, $tries, $backoff);

        return $this->passage->catchable($name, $work, static fn (callable $work): mixed => $all->run($work, $when));
    }

    /**
     * Pushes child jobs, once, and returns their results by their keys. Until all have ended, the job waits as in
     * sleep().
     *
     * @param iterable<Child>|Closure(): iterable<Child> $children up to 1,000; a closure is called only to push them
     *
     * @return array<array-key, mixed> what each has set as its result, or null
     *
     * @throws ChildrenFailed if one has failed or was cancelled, or after the time-out, which cancels the rest
     * @throws StepException  if they are refused; then none was pushed
     */
    public function all(
        string $name,
        iterable|Closure $children,
        DateTimeInterface|DateInterval|int|float|null $timeout = null,
    ): array {
        $seconds = $timeout === null ? null : self::seconds($name, $timeout);
        $fan = new FanOut($name, $children, $seconds, $this->dispatcher ?? new PlainDispatcher());
        try {
            return $this->passage->pass('children', $name, fn (): array => $this->journal->all($fan));
        } catch (ChildrenFailed $e) {
            $this->passage->giveUp($e);
        }
    }

    /**
     * Ends the attempt by an exception, and lets the job go on after a time. That spends no attempt.
     *
     * @param DateTimeInterface|DateInterval|int|float $until a moment, or seconds from now
     *
     * @throws StepException if the job cannot sleep
     */
    public function sleep(string $name, DateTimeInterface|DateInterval|int|float $until): void
    {
        $this->passage->sleep($name, self::seconds($name, $until));
    }

    /**
     * Waits, as in sleep(), until the job gets the signal of that name. A signal that has come before counts.
     *
     * @return mixed the signal's value, true if it has none, or null after the time-out
     *
     * @throws StepException if the job cannot wait
     */
    public function waitFor(string $name, DateTimeInterface|DateInterval|int|float|null $timeout = null): mixed
    {
        $seconds = $timeout === null ? null : self::seconds($name, $timeout);
        $value = $this->passage->pass('signal', $name, function () use ($name, $seconds): ?string {
            $value = $this->journal->waitFor($name, $seconds);
            if ($value !== null && $this->passage->hasGivenUp() && $this->journal instanceof NodeJournal) {
                $this->journal->step(Record::ofTakenSignal($name), static fn (): string => 'null');
            }

            return $value;
        });

        return Value::decode($value ?? 'null');
    }

    /**
     * The steps that the job has finished, in this attempt or an earlier one.
     *
     * @return array<string, mixed> their results by their names, in the order in which they were finished
     */
    public function finished(): array
    {
        return Record::leaveOut($this->journal->results());
    }

    /** Why the attempt is over, even if its handler has caught that. Null: it is not, and has to settle its job. */
    public function suspension(): ?Suspended
    {
        return $this->passage->suspension();
    }

    /**
     * Whether an exception is to fail the job at once. That is so for any after a step that can never be kept, because
     * a retry would only repeat the step's effects. It is also so for this job's StepFailed and ChildrenFailed.
     */
    public function forbidsRetry(Throwable $e): bool
    {
        return $this->passage->forbidsRetry($e);
    }

    /**
     * For the exception that ends the attempt. If it is or wraps a StepFailed or a ChildrenFailed, a retry by hand
     * renews that failure, whatever has finished since. If it is or wraps a step's own, the next attempt does.
     *
     * @internal
     */
    public function noteFailure(Throwable $e): void
    {
        if ($e instanceof Suspended) {
            return;
        }

        $this->passage->caught->revoke($e);
        $verdict = $this->passage->verdictIn($e);
        if ($verdict && ($this->journal instanceof NodeJournal || $this->journal instanceof Fake)) {
            $this->journal->endsBy($verdict instanceof StepFailed ? Record::owner($verdict->step) : $verdict->step);
        }
    }

    /**
     * Null unless a Fake stands for pogod.
     *
     * @internal
     */
    public function fakedReport(): ?Report
    {
        return $this->journal instanceof Fake ? $this->journal->report() : null;
    }

    /** @internal */
    public function refuseWithin(?Watch $transactions): self
    {
        $this->passage->transactions = $transactions;

        return $this;
    }

    /** @internal */
    public function dispatchWith(Dispatcher $dispatcher): self
    {
        $this->dispatcher = $dispatcher;

        return $this;
    }

    /**
     * For a step whose work is done, but has not saved its rows. A retry would do the same.
     *
     * @internal
     */
    public function refuseResult(string $name, string $why): never
    {
        $this->passage->refuseResult($name, $why);
    }

    private static function seconds(string $name, DateTimeInterface|DateInterval|int|float $until): float
    {
        if (is_object($until)) {
            $now = new DateTimeImmutable();
            $end = $until instanceof DateInterval ? $now->add($until) : $until;
            $until = (float) $end->format('U.u') - (float) $now->format('U.u');
        }

        $seconds = (float) $until;
        if (!($seconds <= Limits::MOST_SECONDS)) {
            throw new ValueError("\"$name\": a job sleeps or waits for at most ten years");
        }

        return max(0.0, $seconds);
    }
}
