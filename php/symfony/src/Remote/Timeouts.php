<?php

declare(strict_types=1);

namespace Pogod\Symfony\Remote;

use Closure;
use Pogod\Attempts\Trace;
use Pogod\Remote\Alarm;
use Pogod\Remote\OpenAttempts;
use Pogod\Scopes\Scopes;
use Pogod\Symfony\Messenger\JobStamp;
use Psr\Log\LoggerInterface;
use Symfony\Component\EventDispatcher\EventSubscriberInterface;
use Symfony\Component\Messenger\Event\WorkerMessageFailedEvent;
use Symfony\Component\Messenger\Event\WorkerMessageHandledEvent;
use Symfony\Component\Messenger\Event\WorkerMessageReceivedEvent;
use Symfony\Component\Messenger\Event\WorkerRateLimitedEvent;
use Symfony\Component\Messenger\Event\WorkerRunningEvent;

/**
 * Ends a remote worker whose handler outlasts its time-out, as a node ends the script of a [[worker]].
 *
 * No event comes before Messenger flushes a batch. So while a batch is open, the alarm is also set between messages,
 * except where the worker only waits.
 *
 * @internal
 */
final class Timeouts implements EventSubscriberInterface
{
    /** @var array<string, float> the time-out of each job that a handler has got and not finished */
    private array $open = [];

    public function __construct(private readonly LoggerInterface $logger)
    {
    }

    public static function getSubscribedEvents(): array
    {
        return [
            WorkerRateLimitedEvent::class => 'suspend',
            WorkerMessageReceivedEvent::class => ['begin', -8192],
            WorkerMessageHandledEvent::class => ['end', 8192],
            WorkerMessageFailedEvent::class => ['end', 8192],
            WorkerRunningEvent::class => [['suspend', 8192], ['resumeUnlessIdle', -8192]],
        ];
    }

    public function begin(WorkerMessageReceivedEvent $event): void
    {
        $this->suspend();

        $stamp = $event->getEnvelope()->last(JobStamp::class);
        if ($stamp?->timeout !== null && $event->shouldHandle()) {
            // The test with ?-> has ruled out null.
            // @mago-expect analysis:invalid-property-assignment-value,possibly-null-array-index
            // @mago-expect analysis:possibly-null-property-access(2),possibly-null-argument
            $this->open[$stamp->job] = $stamp->timeout;
            $this->watch($stamp->timeout);
        }
    }

    public function end(WorkerMessageHandledEvent|WorkerMessageFailedEvent $event): void
    {
        $this->suspend();
        unset($this->open[$event->getEnvelope()->last(JobStamp::class)?->job ?? '']);
    }

    public function suspend(): void
    {
        if ($this->open !== []) {
            Alarm::cancel();
        }
    }

    public function resumeUnlessIdle(WorkerRunningEvent $event): void
    {
        if (!$event->isWorkerIdle()) {
            $this->resume();
        }
    }

    /** Returns the result of $wait, whose time is no handler's. */
    public function suspendFor(Closure $wait): mixed
    {
        $this->suspend();
        $result = $wait();
        $this->resume();

        return $result;
    }

    public function resume(): void
    {
        if ($this->open !== []) {
            $this->watch(max($this->open));
        }
    }

    private function watch(float $seconds): void
    {
        Alarm::watch($seconds, fn () => $this->endProcess("timed out after {$seconds}s"));
    }

    /** A handler could catch an exception, and would then go on beside its next attempt. */
    private function endProcess(string $reason): never
    {
        try {
            Scopes::stopHolding();
            $this->logger->critical('The worker ends, because a handler has {reason}.', ['reason' => $reason]);
        } finally {
            OpenAttempts::abandon('timed_out', $reason . Trace::interrupted());

            exit(1);
        }
    }
}
