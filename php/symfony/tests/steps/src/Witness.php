<?php

declare(strict_types=1);

namespace App;

use Pogod\Symfony\Stamp\SuspendedStamp;
use Symfony\Component\EventDispatcher\Attribute\AsEventListener;
use Symfony\Component\Messenger\Envelope;
use Symfony\Component\Messenger\Event\WorkerMessageFailedEvent;
use Symfony\Component\Messenger\Event\WorkerMessageHandledEvent;
use Symfony\Component\Messenger\Middleware\MiddlewareInterface;
use Symfony\Component\Messenger\Middleware\StackInterface;
use Throwable;

/** Notes what an application's middleware and listeners see. */
final class Witness implements MiddlewareInterface
{
    public function handle(Envelope $envelope, StackInterface $stack): Envelope
    {
        try {
            return $stack->next()->handle($envelope, $stack);
        } catch (Throwable $e) {
            Ledger::note('saw an exception');

            throw $e;
        }
    }

    #[AsEventListener]
    public function onFailed(WorkerMessageFailedEvent $event): void
    {
        Ledger::note('saw a failure');
    }

    /** Runs when the failure transport has the message, and its job is not failed yet. */
    #[AsEventListener(priority: -101)]
    public function crashAfterCopy(WorkerMessageFailedEvent $event): void
    {
        $order = __DIR__ . '/../var/crash-after-copy';
        if (!$event->willRetry() && is_file($order) && unlink($order)) {
            Ledger::crash();
        }
    }

    #[AsEventListener]
    public function onHandled(WorkerMessageHandledEvent $event): void
    {
        Ledger::note($event->getEnvelope()->last(SuspendedStamp::class) ? 'heard suspended' : 'heard handled');
    }
}
