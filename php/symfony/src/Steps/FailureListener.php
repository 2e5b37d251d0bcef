<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Pogod\Client;
use Pogod\Pushes\Succession;
use Pogod\Steps\Kept;
use Pogod\Symfony\Messenger\JobStamp;
use Symfony\Component\EventDispatcher\EventSubscriberInterface;
use Symfony\Component\Messenger\Event\WorkerMessageFailedEvent;
use Symfony\Component\Messenger\Event\WorkerMessageReceivedEvent;

/**
 * Stands around the application's listeners of a failure. They get the results of the finished steps, and run none.
 * After the last retry, a message that they dispatch takes the unique key over.
 *
 * @internal
 */
final class FailureListener implements EventSubscriberInterface
{
    /** Messenger decides on a retry at 100. */
    private const AFTER_DECISION = 99;

    public function __construct(private readonly Running $running, private readonly Client $client)
    {
    }

    public static function getSubscribedEvents(): array
    {
        return [
            WorkerMessageReceivedEvent::class => ['end', 4096], // a listener may have stopped the last event
            WorkerMessageFailedEvent::class => [
                ['begin', 4096],
                ['allowSuccessor', self::AFTER_DECISION],
                ['end', -4096],
            ],
        ];
    }

    public function begin(WorkerMessageFailedEvent $event): void
    {
        $stamp = $event->getEnvelope()->last(JobStamp::class);

        // The test with ?-> has ruled out null.
        // @mago-expect analysis:possibly-null-argument(3),possibly-null-property-access(3)
        $this->running->failed = $stamp?->attempt->lease === null
            ? Kept::ofResults([])
            : Kept::ofFailed($stamp->attempt, $this->client->node(), $stamp->queue, $stamp->job);
    }

    public function allowSuccessor(WorkerMessageFailedEvent $event): void
    {
        $envelope = $event->getEnvelope();
        Succession::$current = $event->willRetry() ? null : $envelope->last(JobStamp::class)?->succession($envelope);
    }

    public function end(): void
    {
        $this->running->failed = null;
        Succession::$current = null;
    }
}
