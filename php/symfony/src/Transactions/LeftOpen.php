<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

use Pogod\Symfony\Messenger\JobStamp;
use Pogod\Transactions\Connections;
use Pogod\Transactions\Watch;
use Psr\Log\LoggerInterface;
use Symfony\Component\EventDispatcher\EventSubscriberInterface;
use Symfony\Component\Messenger\Event\AbstractWorkerMessageEvent;
use Symfony\Component\Messenger\Event\WorkerMessageFailedEvent;
use Symfony\Component\Messenger\Event\WorkerMessageHandledEvent;
use Symfony\Component\Messenger\Event\WorkerMessageReceivedEvent;

/**
 * Rolls back the transactions that a message of pogod has left open, in any worker. Those of its handlers go before the
 * listeners of its end, which may write and dispatch. Those of the listeners go after them.
 *
 * @internal
 */
final class LeftOpen implements EventSubscriberInterface
{
    private const FIRST = 8192;
    private const LAST = -8192;

    /** Before a message is given up without its handlers. */
    private const BEFORE_HANDLERS = -4094;

    private ?Watch $ofHandlers = null;

    public function __construct(private readonly Connections $connections, private readonly LoggerInterface $logger)
    {
    }

    public static function getSubscribedEvents(): array
    {
        $end = [['afterHandlers', self::FIRST], ['afterListeners', self::LAST]];

        return [
            WorkerMessageReceivedEvent::class => [['received', self::FIRST], ['beforeHandlers', self::BEFORE_HANDLERS]],
            WorkerMessageHandledEvent::class => $end,
            WorkerMessageFailedEvent::class => $end,
        ];
    }

    public function received(WorkerMessageReceivedEvent $event): void
    {
        if ($stamp = $event->getEnvelope()->last(JobStamp::class)) {
            $event->addStamps($stamp->with(transactions: new Watch($this->connections)));
        }
    }

    public function beforeHandlers(): void
    {
        $this->ofHandlers = new Watch($this->connections);
    }

    public function afterHandlers(AbstractWorkerMessageEvent $event): void
    {
        if ($event->getEnvelope()->last(JobStamp::class)) {
            $this->rollBack($this->ofHandlers, $event);
        }
    }

    public function afterListeners(AbstractWorkerMessageEvent $event): void
    {
        $this->rollBack($event->getEnvelope()->last(JobStamp::class)?->transactions, $event);
    }

    private function rollBack(?Watch $transactions, AbstractWorkerMessageEvent $event): void
    {
        foreach ($transactions?->rollBack() ?? [] as $name) {
            $this->logger->error('{class} left a transaction open on "{connection}": rolled back.', [
                'class' => get_debug_type($event->getEnvelope()->getMessage()),
                'connection' => $name,
            ]);
        }
    }
}
