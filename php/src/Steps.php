<?php

declare(strict_types=1);

namespace Pogod;

use Closure;
use DateInterval;
use DateTimeImmutable;
use DateTimeInterface;
use JsonException;
use LogicException;
use Pogod\Attempts\Report;
use Pogod\Children\Dispatcher;
use Pogod\Children\FanOut;
use Pogod\Children\PlainDispatcher;
use Pogod\Node\Code;
use Pogod\Node\Limits;
use Pogod\Remote\TimedOut;
use Pogod\Steps\ChildrenFailed;
use Pogod\Steps\Fake;
use Pogod\Steps\Journal;
use Pogod\Steps\StepException;
use Pogod\Steps\StepFailed;
use Pogod\Steps\Suspended;
use Pogod\Steps\Tries;
use Pogod\Steps\Value;
use Pogod\Transactions\Watch;
use Throwable;
use ValueError;

/**
 * The steps of a job, as one attempt sees them. A handler runs from its top at each attempt, and goes past whatever the
 * job has finished before. A name may be used only once in a job.
 */
final class Steps
{
    private const MAX_NAME = 256;

    /** @var array<string, true> the names that this attempt has gone past */
    private array $passed = [];

    /** The name of the step whose work runs. */
    private ?string $running = null;

    private ?Suspended $suspended = null;

    /** @var array<string, Throwable> the steps whose work is done and can never be kept, with the reasons */
    private array $unkeepable = [];

    /** @var list<StepFailed|ChildrenFailed> those that each further attempt would throw too */
    private array $verdicts = [];

    private ?Watch $transactions = null;
    private ?Dispatcher $dispatcher = null;

    /** @internal */
    public function __construct(private readonly Journal $journal)
    {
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
        $isDone = false;
        $encoded = function () use ($name, $work, &$isDone): string {
            $result = $this->perform($name, $work);
            $isDone = true;

            return $result;
        };

        try {
            return Value::decode($this->pass('step', $name, fn (): string => $this->journal->step($name, $encoded)));
        } catch (StepException | ValueError $e) {
            $isForGood = $e instanceof ValueError || in_array($e->getCode(), [Code::TOO_LARGE, Code::UNKNOWN_QUEUE]);
            if ($isDone && $isForGood) {
                $this->unkeepable[$name] = $e;
            }

            throw $e;
        }
    }

    /**
     * Is step() with tries of its own. After an exception of $work the job sleeps for the back-off, and spends no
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
        $plan = new Tries($name, $this->journal->jobId(), $tries, $backoff);
        $noted = static function () use ($work, &$thrown): mixed {
            try {
                return $work();
            } catch (Throwable $e) {
                throw $thrown = $e;
            }
        };

        for ($try = 1; !$this->hasFinished($name); $try++) {
            if (!$this->hasFinished($plan->recordOf($try))) {
                try {
                    return $this->step($name, $noted);
                } catch (Throwable $e) {
                    if ($e !== $thrown || !$this->mayTryAgain($e) || ($when && !$when($e))) {
                        throw $e;
                    }
                }
            }
            $this->backOff($plan, $try, $thrown);
        }

        return $this->step($name, $work);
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
            return $this->pass('children', $name, fn (): array => $this->journal->all($fan));
        } catch (ChildrenFailed $e) {
            $this->giveUp($e);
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
        $seconds = self::seconds($name, $until);
        $this->pass('sleep', $name, fn () => $this->journal->sleep($name, $seconds));
    }

    /**
     * Is sleep() for a job that the signal of that name wakes. A signal that has come before counts.
     *
     * @return mixed the signal's value, true if it has none, or null after the time-out
     *
     * @throws StepException if the job cannot wait
     */
    public function waitFor(string $name, DateTimeInterface|DateInterval|int|float|null $timeout = null): mixed
    {
        $seconds = $timeout === null ? null : self::seconds($name, $timeout);
        $value = $this->pass('signal', $name, fn (): ?string => $this->journal->waitFor($name, $seconds));

        return Value::decode($value ?? 'null');
    }

    /**
     * The steps that the job has finished, in this attempt or an earlier one.
     *
     * @return array<string, mixed> their results by their names, in the order in which they were finished
     */
    public function finished(): array
    {
        return Tries::withoutRecords($this->journal->results());
    }

    /** Why the attempt is over, even if its handler has caught that. Null: it is not, and has to settle its job. */
    public function suspension(): ?Suspended
    {
        return $this->suspended;
    }

    /**
     * Whether an exception is to fail the job at once. That is so for any after a step that can never be kept, because
     * a retry would only repeat the step's effects. It is also so for this job's StepFailed and ChildrenFailed.
     */
    public function forbidsRetry(Throwable $e): bool
    {
        return in_array($e, $this->verdicts, true) || ($this->unkeepable !== [] && !$e instanceof Suspended);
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
        $this->transactions = $transactions;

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
        $this->unkeepable[$name] = new LogicException("step \"$name\" $why.");

        throw $this->unkeepable[$name];
    }

    private function hasFinished(string $step): bool
    {
        $this->check($step);
        try {
            return $this->journal->hasEnded('step', $step);
        } catch (Suspended $e) {
            throw $this->suspended = $e;
        }
    }

    private function mayTryAgain(Throwable $e): bool
    {
        return !$e instanceof Suspended && !$e instanceof TimedOut && !$this->forbidsRetry($e);
    }

    /**
     * Returns only if the next try is due.
     *
     * @param Throwable|null $e null if this try has failed in an earlier attempt
     */
    private function backOff(Tries $plan, int $try, ?Throwable $e): void
    {
        $record = $plan->recordOf($try);
        $describe = static fn (): string => Tries::describe($e);
        $error = $this->pass('step', $record, fn (): string => $this->journal->step($record, $describe));
        if ($try >= $plan->count) {
            $this->giveUp(new StepFailed($plan->step, Value::decode($error), $e));
        }

        $this->sleep($plan->sleepAfter($try), $plan->secondsAfter($try));
    }

    private function giveUp(StepFailed|ChildrenFailed $verdict): never
    {
        $this->passed[$verdict->step] = true;
        $this->verdicts[] = $verdict;

        throw $verdict;
    }

    /** Does the work of a step, and returns its result as JSON. No transaction outlasts it. */
    private function perform(string $name, callable $work): string
    {
        try {
            $result = $work();
        } finally {
            $open = $this->transactions?->rollBack();
        }

        if ($open) {
            $this->refuseResult($name, "left a transaction open on [$open[0]]: rolled back. Commit it inside the step");
        }

        try {
            return Value::encode($result);
        } catch (JsonException $e) {
            $why = "step \"$name\": its result is not fit for JSON: {$e->getMessage()}";

            throw $this->unkeepable[$name] = new StepException($why, 0, $e);
        }
    }

    /**
     * @template T
     *
     * @param 'step'|'sleep'|'signal'|'children' $kind
     * @param callable(): T                      $ask
     *
     * @return T
     */
    private function pass(string $kind, string $name, callable $ask): mixed
    {
        $this->check($name);
        if ($kind !== 'step' && $this->unkeepable !== []) { // that step would run again after the sleep
            throw reset($this->unkeepable);
        }

        $this->running = $name;
        try {
            $this->refuseTransaction($kind, $name);
            $answer = $ask();
        } catch (Suspended $e) {
            throw $this->suspended = $e;
        } finally {
            $this->running = null;
        }

        unset($this->unkeepable[$name]);
        $this->passed[$name] = true; // only now, so that a handler may try a step again that has thrown

        return $answer;
    }

    /** A rollback would undo the writes of a step that is kept. A sleep or a wait would never reach the commit. */
    private function refuseTransaction(string $kind, string $name): void
    {
        $open = $this->transactions?->open();
        if ($open && ($kind === 'children' || !$this->journal->hasEnded($kind, $name))) { // children may run again
            throw new LogicException(
                "$kind \"$name\" is within a transaction on [$open[0]]: end that first, or put it inside a step",
            );
        }
    }

    private function check(string $name): void
    {
        if ($this->suspended) {
            throw $this->suspended;
        }
        if ($name === '' || strlen($name) > self::MAX_NAME || !preg_match('//u', $name)) {
            throw new ValueError('the name of a step must be 1 to ' . self::MAX_NAME . ' bytes of UTF-8');
        }
        if ($this->running !== null) {
            throw new LogicException("\"$name\" is within the step \"$this->running\": put it before or after that");
        }
        if (isset($this->passed[$name])) {
            throw new LogicException("the name \"$name\" is used twice in one job: in a loop, add the item's id to it. "
                . 'A job can wait for each signal only once.');
        }
    }

    private static function seconds(string $name, DateTimeInterface|DateInterval|int|float $until): float
    {
        $now = new DateTimeImmutable();
        $until = $until instanceof DateInterval ? $now->add($until) : $until;
        $seconds = $until instanceof DateTimeInterface
            ? (float) $until->format('U.u') - (float) $now->format('U.u')
            : (float) $until;

        if (!($seconds <= Limits::MOST_SECONDS)) {
            throw new ValueError("\"$name\": a job sleeps or waits for at most ten years");
        }

        return max(0.0, $seconds);
    }
}
