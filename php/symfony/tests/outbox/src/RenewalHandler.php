<?php

namespace App;

use Doctrine\DBAL\Connection;
use Pogod\Steps\NotFinished;
use Pogod\Symfony\Stamp\UniqueKeyStamp;
use Pogod\Symfony\Steps;
use Symfony\Component\DependencyInjection\Attribute\Autowire;
use Symfony\Component\EventDispatcher\Attribute\AsEventListener;
use Symfony\Component\Messenger\Attribute\AsMessageHandler;
use Symfony\Component\Messenger\Event\WorkerMessageFailedEvent;
use Symfony\Component\Messenger\MessageBusInterface;

/** Month 1 dispatches month 2 twice, in a transaction. That has too large a result, and its failure dispatches 3. */
final class RenewalHandler
{
    public function __construct(
        private Steps $steps,
        private MessageBusInterface $bus,
        #[Autowire(service: 'doctrine.dbal.default_connection')] private Connection $db,
    ) {
    }

    #[AsMessageHandler]
    public function renew(Renewal $renewal): void
    {
        $this->steps->step('charge', fn () => 'ch_' . Ledger::note("charged $renewal->month"));
        $this->steps->step('go on', fn () => match ($renewal->month) {
            1 => $this->db->transactional(fn () => [$this->dispatch(2), $this->dispatch(2)]),
            2 => Ledger::note('mailed') . str_repeat('x', 1 << 20),
            3 => null,
        });
    }

    #[AsEventListener]
    public function failed(WorkerMessageFailedEvent $event): void
    {
        if (!$event->getEnvelope()->getMessage() instanceof Renewal) {
            return;
        }

        Ledger::note('refunded ' . $this->steps->step('charge', fn () => Ledger::note('charged again')));
        try {
            $this->steps->step('go on', fn () => Ledger::note('mailed again'));
        } catch (NotFinished) {
            Ledger::note('finished ' . json_encode($this->steps->finished()));
        }
        $this->dispatch(3);
    }

    private function dispatch(int $month): void
    {
        $this->bus->dispatch(new Renewal($month), [new UniqueKeyStamp('plan')]);
    }
}
