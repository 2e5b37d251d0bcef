<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use DateInterval;
use DateTimeInterface;
use Illuminate\Queue\InteractsWithQueue;
use Pogod\Laravel\Payload\MarkedAsStepped;
use Pogod\Laravel\Queue\Signal;
use Pogod\Laravel\Steps\Handler;

/**
 * For jobs and queued listeners that go on where they stopped. handle() runs from its top each time, and goes past
 * what the job has finished before. A name may be used only once in a job.
 *
 * A method signalKey() gives the job an identity, such as the id of its order. signal() needs that. Until the job has
 * ended, pogod drops any other job of its class that comes to its queue with the same key.
 */
trait HasSteps
{
    use InteractsWithQueue;
    use MarkedAsStepped;

    /**
     * Calls $work, unless the job has finished this step before. Jobs that it dispatches are pushed with its result,
     * once. If the attempt ends before the result is kept, the next one calls $work again.
     *
     * In failed() it never calls $work. It returns the result that is kept, or throws Pogod\Steps\NotFinished.
     *
     * @param callable(): mixed $work
     *
     * @return mixed what $work has returned, as json_decode() gives it back; null for what dispatch() returns
     */
    public function step(string $name, callable $work): mixed
    {
        return Handler::of($this)->step($name, $work);
    }

    /**
     * The steps that the job has finished so far. It works in failed() too.
     *
     * @return array<string, mixed> their results by their names, in the order in which they were finished
     */
    public function finishedSteps(): array
    {
        return Handler::of($this)->finished();
    }

    /**
     * Leaves handle(), and lets the job go on after a time. That holds no process, and uses up no try.
     *
     * @param DateTimeInterface|DateInterval|int|float $until a moment, or seconds from now
     */
    public function sleep(string $name, DateTimeInterface|DateInterval|int|float $until): void
    {
        Handler::of($this)->sleep($name, $until);
    }

    /**
     * Waits, as in sleep(), until the job gets the signal of that name. A signal that has come before counts.
     *
     * @return mixed the signal's value, true if it has none, or null after the time-out
     */
    public function waitFor(string $name, DateTimeInterface|DateInterval|int|float|null $timeout = null): mixed
    {
        return Handler::of($this)->waitFor($name, $timeout);
    }

    /**
     * Sends a signal to the job that has the signalKey() of this one, in the queue to which this one would be
     * dispatched: `(new FulfilOrder($order))->signal('delivered')`.
     *
     * @return bool false if the job has a signal of that name already, which it keeps
     *
     * @throws SignalRefused if there is no such job, or its wait has timed out
     */
    public function signal(string $name, mixed $value = true): bool
    {
        return (new Signal($name, $value))->sendToTwinOf($this);
    }
}
