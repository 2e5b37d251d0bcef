<?php

namespace App;

use Symfony\Component\Scheduler\Attribute\AsCronTask;
use Symfony\Component\Scheduler\Attribute\AsPeriodicTask;

#[AsPeriodicTask(600, arguments: ['often', 'ok'])]
#[AsCronTask('5 0 * * *', 'UTC', arguments: ['jitter', 'ok'], jitter: 3000)]
#[AsCronTask('0 1 * * *', 'UTC', arguments: ['before', 'ok'], schedule: 'fatal')]
#[AsCronTask('0 1 * * *', 'UTC', arguments: ['fatal', 'exit', 'crash'], schedule: 'fatal')]
#[AsCronTask('0 1 * * *', 'UTC', arguments: ['after', 'throw'], schedule: 'fatal')]
final class Chores
{
    public function __invoke(string $name, string ...$steps): void
    {
        Ledger::act($name, $steps);
    }
}
