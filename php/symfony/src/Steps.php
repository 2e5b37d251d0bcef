<?php

declare(strict_types=1);

namespace Pogod\Symfony;

use Closure;
use DateInterval;
use DateTimeInterface;
use Pogod\Steps\ChildrenFailed;
use Pogod\Steps\Fake;
use Pogod\Steps\StepException;
use Pogod\Steps\StepFailed;
use Pogod\Symfony\Steps\Running;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Exception\UnrecoverableExceptionInterface;
use Symfony\Component\Messenger\MessageBusInterface;
use Throwable;

/**
 * Steps, sleeps and signals for the handler that runs. A handler runs from its top at each attempt, and goes past
 * whatever its job has finished before.
 *
 * They are kept for a message from a transport on pogod, and refused for one from another transport. For a message that
 * is handled synchronously, steps simply run, and a sleep or a wait throws. In a test it passes at once.
 */
final class Steps
{
    /** The container makes the service. A unit test calls `new Steps()`, without an argument. */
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
     * Runs a step that has tries of its own. After an exception of $work, which is logged, the job sleeps for the
     * back-off. That is no retry of Messenger. An unrecoverable exception gets no further try. Changes that a try has
     * not flushed or committed are undone when it throws.
     *
     * @param callable(): mixed                $work
     * @param int                              $tries   1 to 100
     * @param int|float|list<int|float>        $backoff seconds before the 2nd, 3rd, ... try; the last repeats
     * @param (callable(Throwable): bool)|null $when    an exception for which it is false leaves as it does step()
     *
     * @throws StepFailed after the last try; Messenger does not retry that
     */
    public function tryStep(
        string $name,
        callable $work,
        int $tries = 3,
        int|float|array $backoff = 0,
        ?callable $when = null,
    ): mixed {
        $spendsTry = function (Throwable $e) use ($name, $when): bool {
            if ($e instanceof UnrecoverableExceptionInterface || ($when && !$when($e))) {
                return false;
            }

            $context = ['step' => $name, 'error' => $e->getMessage(), 'exception' => $e];
            $this->running->logger?->warning('A try of the step "{step}" has failed: {error}', $context);

            return true;
        };

        $try = fn (): mixed => $this->running->unsaved ? $this->running->unsaved->undoAtThrow($work) : $work();

        return $this->running->steps()->tryStep($name, $try, $tries, $backoff, $spendsTry);
    }

    /**
     * Dispatches messages as child jobs, once, and returns their results by their keys. Until all have ended, the job
     * waits as in sleep(). Each goes through the default bus, or that of its BusNameStamp, to one transport on pogod.
     *
     * @param iterable<object>|Closure(): iterable<object> $children up to 1,000 messages or Envelopes; a closure is
     *                                                               called only to dispatch them
     *
     * @return array<array-key, mixed> what each has given to Reports::result(), or null
     *
     * @throws ChildrenFailed if one has failed or was cancelled, or after the time-out; Messenger does not retry that
     * @throws StepException  if they are refused; then none was pushed
     */
    public function all(
        string $name,
        iterable|Closure $children,
        DateTimeInterface|DateInterval|int|float|null $timeout = null,
    ): array {
        // @mago-expect analysis:less-specific-argument the bundle's dispatcher takes messages as children
        return $this->running->stepsOfParent()->all($name, $children, $timeout);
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
     * Waits, as in sleep(), until the job gets the signal of that name. A signal that has come before counts.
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
     * For a kernel test: as fake(), with the middleware and all handlers of a bus. The routing does not count.
     *
     * @param object $message also an Envelope, such as one that an in-memory transport has got
     */
    public function fakeOnBus(MessageBusInterface $bus, object $message, Fake $fake = new Fake()): Fake
    {
        $this->running->fakeJob($fake)->dispatch($bus, Envelope::wrap($message));

        return $fake;
    }
}
