<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Illuminate\Queue\WorkerOptions;
use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Node;

/** Its jobs run in this process, through the worker of queue:work. */
abstract class WorkflowTestCase extends OutboxTestCase
{
    protected function work(): void
    {
        while (Queue::size() > 0) {
            $this->workOnce();
        }
    }

    protected function workOnce(?string $queue = null): void
    {
        $queue ??= $this->queue;
        $this->project->await('a job is ready', fn (): array => $this->jobs('ready', $queue));
        app('queue.worker')->setCache(cache()->store())->runNextJob('pogod', $queue, new WorkerOptions(sleep: 0));
    }

    protected function lastFailure(): array
    {
        return Node::jobs($this->queue, 'failed')->current();
    }
}
