<?php

namespace App;

use Symfony\Component\Messenger\Attribute\AsMessageHandler;

#[AsMessageHandler]
final class TaskHandler
{
    public function __invoke(Task $task): void
    {
        Ledger::act($task->name, $task->steps);
    }
}
