<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Closure;
use Pogod\Attempts\Delivery;
use Pogod\Attempts\Outcome;
use Pogod\Settings\Setting;
use Throwable;
use ValueError;

/**
 * Pogod\Worker::run() for a remote worker.
 *
 * @internal
 */
final class PlainWorker
{
    /** For a handler whose time is up. It is well within the lease's grace. */
    private const SECONDS_TO_END = 5.0;

    /** @var list<string> */
    private readonly array $queues;

    private bool $stops = false;
    private bool $isInOutage = false;

    /** Set once the running job's time is up. Its handler may throw something else for that. */
    private ?TimedOut $timedOut = null;

    /**
     * @param list<string>|string|null          $queues
     * @param Closure(callable, Delivery): void $attempt calls a handler with the delivery's job, and acks that
     */
    public function __construct(
        private readonly Poller $poller,
        array|string|null $queues,
        private readonly Closure $attempt,
    ) {
        $queues ??= Setting::of(null, 'POGOD_QUEUES') ?? 'default';
        $names = is_array($queues) ? $queues : preg_split('/[ \t\r\n,]+/', $queues, flags: PREG_SPLIT_NO_EMPTY);
        $this->queues = array_values(array_unique($names));

        if ($this->queues === [] || count($this->queues) > Poller::MOST_QUEUES) {
            throw new ValueError('a remote worker needs 1 to ' . Poller::MOST_QUEUES . ' queues, as in "high,low"');
        }
    }

    public function run(callable $handler): void
    {
        $warning = Alarm::warning();
        if ($warning !== null) {
            error_log("pogod: $warning");
        }

        OpenAttempts::$causeAtExit = 'crashed';
        $this->poller->enter(new Loop($this->queues, fn (): bool => $this->stops));
        $this->poller->giveUpWhen(fn (): bool => $this->stops);
        $formerHandlers = Alarm::isAvailable() ? $this->stopAt(SIGTERM, SIGINT, SIGQUIT) : [];

        try {
            while (!$this->stops) {
                $delivery = $this->take();
                if ($delivery !== null) {
                    $this->work($handler, $delivery);
                }
            }
        } finally {
            $this->poller->leave();
            OpenAttempts::abandon();
            foreach ($formerHandlers as $signal => $former) {
                pcntl_signal($signal, $former);
            }
        }
    }

    /** @return array<int, callable|int> the script's own handlers, which are still called */
    private function stopAt(int ...$signals): array
    {
        $handlers = array_combine($signals, array_map(pcntl_signal_get_handler(...), $signals));

        pcntl_async_signals(true);
        foreach ($handlers as $signal => $former) {
            pcntl_signal($signal, function (mixed ...$arguments) use ($former): void {
                $this->stops = true;
                if (is_callable($former)) {
                    $former(...$arguments);
                }
            });
        }

        return $handlers;
    }

    private function take(): ?Delivery
    {
        $delivery = null;
        try {
            $this->poller->await($this->queues, Poller::LONGEST_WAIT);
            foreach ($this->queues as $queue) {
                $delivery ??= $this->poller->take($queue);
            }
        } catch (PollFailed $e) {
            $this->sitOut($e);

            return null;
        }

        if ($this->isInOutage && !$this->stops) {
            $this->isInOutage = false;
            error_log('pogod answers again.');
        }

        return $delivery;
    }

    private function sitOut(PollFailed $e): void
    {
        if ($e->isPermanent) {
            throw $e;
        }

        if (!$this->isInOutage) {
            $this->isInOutage = true;
            error_log("{$e->getMessage()}. The worker goes on trying.");
        }
        usleep(500_000);
    }

    private function work(callable $handler, Delivery $taken): void
    {
        $this->timedOut = null;

        // Such as a cancelled job, which has heard of that at a step. It must not keep its locks and its place.
        $outcome = Outcome::abandon('the handler has ended without settling the job');
        try {
            ($this->attempt)(fn (object $job): mixed => $this->handle($handler, $job, $taken), $taken);
        } catch (Throwable $e) {
            $reason = $this->timedOut?->getMessage()
                ?? $e::class . ": {$e->getMessage()} in {$e->getFile()}:{$e->getLine()}";
            error_log("pogod: job $taken->job of queue $taken->queue, attempt $taken->attempts: $reason");
            $outcome = Outcome::abandon($reason, $this->timedOut === null ? 'error' : 'timed_out');
        }

        $taken->attempt->end($outcome);
    }

    private function handle(callable $handler, object $job, Delivery $taken): mixed
    {
        // @mago-expect analysis:possibly-null-argument a remote delivery has a time-out
        Alarm::watch($taken->timeout, fn (): never => $this->interrupt($taken, "timed out after {$taken->timeout}s"));
        $pid = getmypid();
        try {
            return $handler($job);
        } finally {
            if (getmypid() !== $pid) { // it must neither settle its parent's job, nor become a worker
                error_log("pogod: a forked child of job $taken->job has returned or thrown, so it exits.");
                exit(1);
            }
            Alarm::cancel();
            OpenAttempts::endHandler();
        }
    }

    private function interrupt(Delivery $taken, string $reason): never
    {
        if ($this->timedOut === null) {
            $this->timedOut = new TimedOut($reason);
            Alarm::allow(self::SECONDS_TO_END);

            throw $this->timedOut;
        }

        error_log("pogod: job $taken->job of queue $taken->queue has $reason, and does not end. The worker exits.");
        OpenAttempts::abandon('timed_out', $reason);
        exit(1);
    }
}
