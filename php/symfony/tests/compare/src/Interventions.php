<?php

namespace App;

use Symfony\Component\EventDispatcher\Attribute\AsEventListener;
use Symfony\Component\Messenger\Event\AbstractWorkerMessageEvent;
use Symfony\Component\Messenger\Event\WorkerMessageFailedEvent;
use Symfony\Component\Messenger\Event\WorkerMessageHandledEvent;
use Symfony\Component\Messenger\Event\WorkerMessageReceivedEvent;
use Symfony\Component\Messenger\Event\WorkerRateLimitedEvent;
use Symfony\Component\Messenger\MessageBusInterface;
use Symfony\Component\Messenger\Stamp\HandledStamp;
use Symfony\Component\Messenger\Stamp\ReceivedStamp;

/** What an application's listeners may do. A message asks for it by its name. */
final class Interventions
{
    public function __construct(private MessageBusInterface $bus)
    {
    }

    #[AsEventListener]
    public function received(WorkerMessageReceivedEvent $event): void
    {
        match ($event->getEnvelope()->getMessage()->name ?? '') {
            'unwanted' => $event->shouldHandle(false),
            'stamped' => $event->addStamps(new TenantStamp('added')),
            default => null,
        };
    }

    #[AsEventListener(WorkerMessageHandledEvent::class)]
    #[AsEventListener(WorkerMessageFailedEvent::class, priority: 150)] // before the retry is sent
    public function sendAgain(AbstractWorkerMessageEvent $event): void
    {
        $envelope = $event->getEnvelope();
        if (($envelope->getMessage()->name ?? '') === 'echo' && !$envelope->last(TenantStamp::class)) {
            $envelope = $envelope->withoutAll(ReceivedStamp::class)->withoutAll(HandledStamp::class);
            $this->bus->dispatch($envelope, [new TenantStamp('copy')]);
        }
    }

    /** Ends the wait, which would take a day. */
    #[AsEventListener]
    public function limited(WorkerRateLimitedEvent $event): void
    {
        Ledger::note("rate limit of {$event->getTransportName()}");
        $event->getLimiter()->reset();
    }
}
