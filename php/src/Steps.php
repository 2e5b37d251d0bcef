<?php

declare(strict_types=1);

namespace Pogod;

use DateInterval;
use DateTimeImmutable;
use DateTimeInterface;
use JsonException;
use LogicException;
use Pogod\Steps\Journal;
use Pogod\Steps\StepException;
use Pogod\Steps\Suspended;
use Pogod\Steps\Value;
use ValueError;

/**
 * The steps of a job, as one attempt sees them. A handler runs from its top at each attempt, and goes past whatever the
 * job has finished before. A name may be used only once in a job.
 */
final class Steps
{
    private const MAX_NAME = 256;
    private const MAX_SECONDS = 10 * 365 * 24 * 3600;

    /** @var array<string, true> the names that this attempt has gone past */
    private array $passed = [];

    /** The name of the step whose work runs. */
    private ?string $running = null;

    private ?Suspended $suspended = null;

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
     * @throws StepException if the result cannot be kept
     */
    public function step(string $name, callable $work): mixed
    {
        $encoded = static function () use ($name, $work): string {
            $result = $work();
            try {
                return Value::encode($result);
            } catch (JsonException $e) {
                throw new StepException("step \"$name\": its result is not fit for JSON: {$e->getMessage()}", 0, $e);
            }
        };

        return Value::decode($this->pass($name, fn (): string => $this->journal->step($name, $encoded)));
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
        $this->pass($name, fn () => $this->journal->sleep($name, $seconds));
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

        return Value::decode($this->pass($name, fn (): ?string => $this->journal->waitFor($name, $seconds)) ?? 'null');
    }

    /** Why the attempt is over, even if its handler has caught that. Null: it is not, and has to settle its job. */
    public function suspension(): ?Suspended
    {
        return $this->suspended;
    }

    /** @param callable(): ?string $ask */
    private function pass(string $name, callable $ask): ?string
    {
        $this->check($name);

        $this->running = $name;
        try {
            $answer = $ask();
        } catch (Suspended $e) {
            throw $this->suspended = $e;
        } finally {
            $this->running = null;
        }

        $this->passed[$name] = true; // only now, so that a handler may try a step again that has thrown

        return $answer;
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

        if (!($seconds <= self::MAX_SECONDS)) {
            throw new ValueError("\"$name\": a job sleeps or waits for at most ten years");
        }

        return max(0.0, $seconds);
    }
}
