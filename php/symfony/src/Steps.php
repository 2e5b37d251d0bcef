<?php

declare(strict_types=1);

namespace Pogod\Symfony;

use DateInterval;
use DateTimeInterface;
use Pogod\Steps\Fake;
use Pogod\Symfony\Steps\Running;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\MessageBusInterface;

/**
 * Steps, sleeps and signals for the handler that runs. A handler runs from its top at each attempt, and goes past
 * whatever its job has finished before.
 *
 * They are kept for a message from a transport on pogod, and refused for one from another transport. For a message that
 * is handled synchronously, and with `new Steps()` in a unit test, steps simply run and no time passes.
 */
final class Steps
{
    public function __construct(private readonly Running $running = new Running())
    {
    }

    /**
     * Calls $work, unless the job has finished this step before. Messages that it sends to pogod are pushed with its
     * result, once. If the attempt ends before the result is kept, the next one calls $work again.
     *
     * In a listener of WorkerMessageFailedEvent it never calls $work. It returns the result that is kept, or throws
     * Pogod\Steps\NotFinished.
     *
     * @param callable(): mixed $work
     *
     * @return mixed what $work has returned, as json_decode() gives it back: objects become arrays
     */
    public function step(string $name, callable $work): mixed
    {
        return $this->running->steps()->step($name, $work);
    }

    /**
     * The steps that the job has finished so far. It works in a listener of WorkerMessageFailedEvent too.
     *
     * @return array<string, mixed> their results by their names, in the order in which they were finished
     */
    public function finished(): array
    {
        return $this->running->steps()->finished();
    }

    /**
     * Leaves the handler by an exception, and lets the job go on after a time. That is no retry.
     *
     * @param DateTimeInterface|DateInterval|int|float $until a moment, or seconds from now
     */
    public function sleep(string $name, DateTimeInterface|DateInterval|int|float $until): void
    {
        $this->running->steps()->sleep($name, $until);
    }

    /**
     * Is sleep() for a job that the signal of that name wakes. A signal that has come before counts.
     *
     * @return mixed the signal's value, true if it has none, or null after the time-out
     */
    public function waitFor(string $name, DateTimeInterface|DateInterval|int|float|null $timeout = null): mixed
    {
        return $this->running->steps()->waitFor($name, $timeout);
    }

    /**
     * For a test: runs one job up to its first sleep or wait. The fake lets it go on, and so does the service Signals.
     * It also has what the handler has given to Reports.
     *
     * @param callable(): mixed $handle calls the handler
     * @param Fake              $fake   one that has early signals, or the steps of an attempt that has thrown
     */
    public function fake(callable $handle, Fake $fake = new Fake()): Fake
    {
        $this->running->fakeJob($fake)->call($handle);

        return $fake;
    }

    /**
     * Is fake() for a kernel test, with the middleware and all handlers of a bus. The routing does not count.
     *
     * @param object $message also an Envelope, such as one that an in-memory transport has got
     */
    public function fakeOnBus(MessageBusInterface $bus, object $message, Fake $fake = new Fake()): Fake
    {
        $this->running->fakeJob($fake)->dispatch($bus, Envelope::wrap($message));

        return $fake;
    }
}
