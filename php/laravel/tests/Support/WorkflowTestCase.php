<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Illuminate\Queue\WorkerOptions;
use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Node;

/** Its jobs run in this process, through the worker of queue:work. */
abstract class WorkflowTestCase extends OutboxTestCase
{
    /** The last job may go without having been ready, as a child that the node is about to cancel. */
    protected function work(): void
    {
        $next = fn (): ?string => Queue::size() === 0 ? 'none' : ($this->jobs('ready', $this->queue) ? 'ready' : null);
        while ($this->project->await('a job is ready, or none is left', $next) === 'ready') {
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
