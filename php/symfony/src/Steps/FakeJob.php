<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use LogicException;
use Pogod\Steps;
use Pogod\Steps\Fake;
use Pogod\Symfony\Reports\HandlerReport;
use Pogod\Symfony\Reports\HandlerResults;
use Pogod\Symfony\SignalOutcome;
use Pogod\Symfony\Stamp\UniqueKeyStamp;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\MessageBusInterface;
use Symfony\Component\Messenger\Stamp\DeduplicateStamp;
use Symfony\Component\Messenger\Stamp\HandledStamp;
use Symfony\Component\Messenger\Stamp\TransportNamesStamp;

/**
 * The job of Steps::fake(), as the bus and the service Signals see it.
 *
 * @internal
 */
final class FakeJob
{
    private ?Envelope $envelope = null;
    private int $attempts = 0;
    private ?string $carriedResult = null;

    /** @var list<HandledStamp> */
    private array $handled = [];

    /** @var array<string, true> */
    private array $signals = [];

    public function __construct(public readonly Fake $fake, private readonly Running $running)
    {
    }

    public function call(callable $handle): void
    {
        $this->run(function (HandlerSteps $attempt) use ($handle): void {
            $report = new HandlerReport($this->fake->report());
            try {
                $report->during(fn (): mixed => $this->running->within($attempt, $handle));
            } finally {
                $attempt->refuseLostChanges();
            }
        });
    }

    public function dispatch(MessageBusInterface $bus, Envelope $envelope): void
    {
        $this->envelope = $envelope;

        // Each attempt dispatches the message again, and the lock of the first would drop the others.
        $envelope = $envelope->withoutAll(DeduplicateStamp::class)->with(new TransportNamesStamp([]));

        $this->run(function (HandlerSteps $attempt) use ($bus, $envelope): void {
            $results = new HandlerResults();
            $results->restore($this->carriedResult, $this->fake->report());
            $report = new HandlerReport($this->fake->report(), $results);

            try {
                $bus->dispatch($envelope->with($attempt, $report, ...$this->handled));
            } finally {
                $this->handled = $attempt->handled ?: $this->handled;
                $this->carriedResult = $results->toCarry($this->handled);
            }
        });
    }

    /** A test that calls the handler itself has given no key, so any will do. */
    public function mayHaveKey(string $key): bool
    {
        return $this->envelope === null || $this->envelope->last(UniqueKeyStamp::class)?->key === $key;
    }

    public function signal(string $name, mixed $value): SignalOutcome
    {
        if ($this->fake->isFinished()) {
            return SignalOutcome::NoJob;
        }
        if (isset($this->signals[$name])) {
            return SignalOutcome::Duplicate;
        }

        $before = $this->attempts;
        try {
            $this->fake->signal($name, $value);
        } catch (LogicException $e) {
            return $this->attempts === $before ? SignalOutcome::TooLate : throw $e; // else it is the handler's
        }
        $this->signals[$name] = true;

        return SignalOutcome::Accepted;
    }

    /** @param callable(HandlerSteps): mixed $handle */
    private function run(callable $handle): void
    {
        $this->running->faked = $this;
        $this->fake->run(function (Steps $steps) use ($handle): void {
            $this->attempts++;
            $handle(new HandlerSteps($steps->refuseWithin($this->running->watchTransactions())));
        });
    }
}
