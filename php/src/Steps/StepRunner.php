<?php

declare(strict_types=1);

namespace Pogod\Steps;

use Closure;
use JsonException;
use LogicException;
use Pogod\Answers\Code;
use Pogod\Attempts\Value;
use Pogod\Remote\TimedOut;
use Pogod\Transactions\Watch;
use Throwable;
use ValueError;

/**
 * One attempt's way past the steps of its job. It has the rules that hold with any journal. Steps is its public front.
 *
 * @internal
 */
final class StepRunner
{
    private const MAX_NAME = 256;

    public ?Watch $transactions = null;

    /** @var array<string, true> the names that this attempt has gone past */
    private array $passed = [];

    /** The name of the step whose work runs. */
    private ?string $running = null;

    private ?Suspended $suspended = null;

    /** @var array<string, Throwable> the steps whose work is done and can never be kept, with the reasons */
    private array $unkeepable = [];

    /** @var list<StepFailed|ChildrenFailed> those that each further attempt would throw too */
    private array $verdicts = [];

    public readonly CaughtFailures $caught;

    public function __construct(public readonly Journal $journal)
    {
        $this->caught = new CaughtFailures($journal);
    }

    /**
     * Stands around a step whose exception the handler may catch.
     *
     * @param Closure(callable): mixed $step runs the step with that work
     */
    public function catchable(string $name, callable $work, Closure $step): mixed
    {
        $this->check($name);
        $this->ask(fn () => $this->caught->replay($name));

        $thrown = null; // only the work's own exceptions count, and no refusal of the step
        $noted = static function () use ($work, &$thrown): mixed {
            try {
                return $work();
            } catch (Throwable $e) {
                throw $thrown = $e;
            }
        };

        try {
            $result = $step($noted);
        } catch (Throwable $e) {
            // @mago-expect analysis:no-value(2) the closure sets $thrown
            if ($e === $thrown && !$this->endsAttempt($e)) {
                $this->caught->note($name, $e);
            }

            throw $e;
        }
        $this->caught->forget($name);

        return $result;
    }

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

    public function sleep(string $name, float $seconds): void
    {
        $this->pass('sleep', $name, fn () => $this->journal->sleep($name, $seconds));
    }

    /**
     * @template T
     *
     * @param 'step'|'sleep'|'signal'|'children' $kind
     * @param callable(): T                      $ask
     *
     * @return T
     */
    public function pass(string $kind, string $name, callable $ask): mixed
    {
        $this->check($name);
        if ($kind !== 'step' && $this->unkeepable !== []) { // that step would run again after the sleep
            throw reset($this->unkeepable);
        }

        $this->running = $name;
        try {
            $this->refuseTransaction($kind, $name);
            $this->caught->keepBefore($kind, $name);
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

    public function hasFinished(string $step): bool
    {
        $this->check($step);

        return $this->ask(fn (): bool => $this->journal->hasEnded('step', $step));
    }

    /**
     * For a question to the journal, which may show that the attempt has lost its job.
     *
     * @template T
     *
     * @param Closure(): T $question
     *
     * @return T
     */
    public function ask(Closure $question): mixed
    {
        try {
            return $question();
        } catch (Suspended $e) {
            throw $this->suspended = $e;
        }
    }

    public function suspension(): ?Suspended
    {
        return $this->suspended;
    }

    /** A step that throws while a verdict passes, as in a `finally`, wraps that too, and may work the next time. */
    public function forbidsRetry(Throwable $e): bool
    {
        $isOfStep = $e instanceof Suspended || $e instanceof TimedOut || $e instanceof StepException
            || $this->caught->has($e);

        return (!$isOfStep && $this->verdictIn($e) !== null) || $this->isHopeless($e);
    }

    /** Whether an exception of a step's work is more than a failed try. */
    public function endsAttempt(Throwable $e): bool
    {
        return $e instanceof Suspended
            || $e instanceof TimedOut
            || in_array($e, $this->verdicts, true)
            || $this->isHopeless($e);
    }

    public function hasGivenUp(): bool
    {
        return $this->verdicts !== [] || $this->caught->areKept();
    }

    /** The verdict that an exception is or wraps, or null. */
    public function verdictIn(?Throwable $e): StepFailed|ChildrenFailed|null
    {
        while ($e !== null && !in_array($e, $this->verdicts, true)) {
            $e = $e->getPrevious();
        }

        return $e instanceof StepFailed || $e instanceof ChildrenFailed ? $e : null;
    }

    public function giveUp(StepFailed|ChildrenFailed $verdict): never
    {
        $this->passed[$verdict->step] = true;
        $this->verdicts[] = $verdict;

        throw $verdict;
    }

    public function refuseResult(string $name, string $why): never
    {
        $this->unkeepable[$name] = new LogicException("step \"$name\" $why.");

        throw $this->unkeepable[$name];
    }

    private function isHopeless(Throwable $e): bool
    {
        return NotKept::hasCaused($e) || ($this->unkeepable !== [] && !$e instanceof Suspended);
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

    /** A rollback would undo the writes of a step that is kept. A sleep or a wait would never reach the commit. */
    private function refuseTransaction(string $kind, string $name): void
    {
        $open = $this->transactions?->open();
        if ($open && ($kind === 'children' || !$this->journal->hasEnded($kind, $name))) { // children may run again
            $advice = $kind === 'children' ? 'end that first' : 'end that first, or put it inside a step';

            throw new LogicException("$kind \"$name\" is within a transaction on [$open[0]]: $advice");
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
}
