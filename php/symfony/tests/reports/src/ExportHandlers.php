<?php

declare(strict_types=1);

namespace App;

use Pogod\Symfony\Reports;
use Psr\Log\LoggerInterface;
use Symfony\Component\Messenger\Attribute\AsMessageHandler;
use Symfony\Component\Messenger\MessageBusInterface;
use Symfony\Component\Messenger\Stamp\TransportNamesStamp;

final class ExportHandlers
{
    public function __construct(
        private Reports $reports,
        private LoggerInterface $log,
        private MessageBusInterface $bus,
    ) {
    }

    #[AsMessageHandler(priority: 1)]
    public function first(Export $export): string
    {
        $this->run($export->first);

        return 'no result';
    }

    #[AsMessageHandler]
    public function second(Export $export): void
    {
        $this->run($export->second);
    }

    private function run(string $code): void
    {
        [$reports, $log, $act] = [$this->reports, $this->log, Ledger::act(...)];
        $nest = fn (string $code): object => $this->bus->dispatch(new Export($code), [new TransportNamesStamp('sync')]);

        eval($code);
    }
}
