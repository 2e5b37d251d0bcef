<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Queue\Attributes\Delay;
use Illuminate\Support\Collection;
use Pogod\Laravel\Dispatch\Router;
use Pogod\Laravel\Transactions\Databases;
use Pogod\Laravel\Unique\DispatchLock;
use Throwable;

/** The part of PogodQueue that pushes many jobs in few commits. Batches use it. */
trait PushesInBulk
{
    public function bulk($jobs, $data = '', $queue = null): void
    {
        $locks = Collection::wrap($jobs)->values()->map(fn ($job) => new DispatchLock($this->container, $job));
        $hasAttributes = class_exists(Delay::class); // without it, each such call asks the autoloaders

        try {
            Databases::forgetFailedCommits();
            $queue = $this->getQueue($queue);
            $bulk = [];
            foreach ($locks as $lock) {
                $job = $lock->job;
                $delay = $hasAttributes && is_object($job)
                    ? $this->getAttributeValue($job, Delay::class, 'delay')
                    : $job->delay ?? null;
                $bulk[] = $this->dispatchOf($lock, $this->createPayload($job, $queue, $data, $delay), $queue, $delay);
            }
            (new Router())->pushBulk(new Collection($bulk));
        } catch (Throwable $e) {
            $locks->each(fn (DispatchLock $lock) => $lock->free());

            throw $e;
        }
    }
}
