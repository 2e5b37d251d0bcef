<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests\Support;

use Illuminate\Queue\WorkerOptions;
use Illuminate\Support\Carbon;

abstract class StepsTestCase extends TestCase
{
    protected function tearDown(): void
    {
        Carbon::setTestNow();
        parent::tearDown();
    }

    /** Lets the worker of queue:work do so many jobs in this process. Each may take a moment to become ready. */
    protected function work(int $jobs = 1): void
    {
        $worker = app('queue.worker')->setCache(cache()->store());
        for (; $jobs > 0; $jobs--) {
            $this->project->await('a job is ready', fn () => $this->jobs('ready'));
            $worker->runNextJob('pogod', 'default', new WorkerOptions(sleep: 0));
        }
    }

    /** @return array<string, mixed> the job that sleeps or waits at that name */
    protected function awaitStop(string $name): array
    {
        $find = fn () => collect($this->jobs('delayed'))->firstWhere('awaits.name', $name);

        return $this->project->await("a job stops at $name", $find);
    }

    protected function log(): string
    {
        return $this->project->read('storage/logs/laravel.log');
    }
}
