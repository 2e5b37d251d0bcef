<?php

namespace App;

use Symfony\Component\Messenger\Attribute\AsMessageHandler;
use Symfony\Component\Messenger\Handler\Acknowledger;
use Symfony\Component\Messenger\Handler\BatchHandlerInterface;
use Symfony\Component\Messenger\Handler\BatchHandlerTrait;

#[AsMessageHandler]
final class RowsHandler implements BatchHandlerInterface
{
    use BatchHandlerTrait;

    public function __invoke(Row $row, ?Acknowledger $ack = null): mixed
    {
        return $this->handle($row, $ack);
    }

    private function process(array $jobs): void
    {
        Ledger::note('batch of ' . count($jobs));
        foreach ($jobs as [$row, $ack]) {
            try {
                Ledger::act($row->name, $row->steps);
                $ack->ack();
            } catch (\RuntimeException $e) {
                $ack->nack($e);
            }
        }
    }
}
