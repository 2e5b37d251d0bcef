<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Queue\Jobs\InspectedJob;
use Illuminate\Support\Collection;
use Pogod\Laravel\Node;

/** The part of PogodQueue that counts and lists jobs, in the whole cluster. The lists need Laravel 13. */
trait InspectsJobs
{
    public function size($queue = null): int
    {
        return $this->sum($this->getQueue($queue), 'pending', 'delayed', 'reserved');
    }

    public function pendingSize($queue = null): int
    {
        return $this->sum($this->getQueue($queue), 'pending');
    }

    /**
     * Horizon's supervisors, dashboard and snapshots ask this of each connection that a running Horizon names.
     *
     * @internal
     */
    public function readyNow(?string $queue = null): int
    {
        return $this->pendingSize($queue);
    }

    public function delayedSize($queue = null): int
    {
        return $this->sum($this->getQueue($queue), 'delayed');
    }

    public function reservedSize($queue = null): int
    {
        return $this->sum($this->getQueue($queue), 'reserved');
    }

    public function totalSize(): int
    {
        return $this->sum(null, 'pending', 'delayed', 'reserved');
    }

    public function totalPendingSize(): int
    {
        return $this->sum(null, 'pending');
    }

    public function totalDelayedSize(): int
    {
        return $this->sum(null, 'delayed');
    }

    public function totalReservedSize(): int
    {
        return $this->sum(null, 'reserved');
    }

    public function creationTimeOfOldestPendingJob($queue = null): ?int
    {
        $time = Node::status($this->getQueue($queue))[0]['oldest_pending_at'];

        return $time === null ? null : strtotime($time);
    }

    public function pendingJobs($queue = null): Collection
    {
        return $this->inspect($this->getQueue($queue), 'ready');
    }

    public function delayedJobs($queue = null): Collection
    {
        return $this->inspect($this->getQueue($queue), 'delayed');
    }

    public function reservedJobs($queue = null): Collection
    {
        return $this->inspect($this->getQueue($queue), 'reserved');
    }

    public function allPendingJobs(): Collection
    {
        return $this->inspect(null, 'ready');
    }

    public function allDelayedJobs(): Collection
    {
        return $this->inspect(null, 'delayed');
    }

    public function allReservedJobs(): Collection
    {
        return $this->inspect(null, 'reserved');
    }

    /** @param string|null $queue null for all */
    private function sum(?string $queue, string ...$figures): int
    {
        return collect(Node::status($queue))->sum(fn (array $status) => collect($status)->only($figures)->sum());
    }

    /** @param string|null $queue null for all */
    private function inspect(?string $queue, string $state): Collection
    {
        return collect(Node::status($queue))
            ->filter(fn (array $status) => $status['pending'] + $status['delayed'] + $status['reserved'] > 0)
            ->flatMap(fn (array $status) => iterator_to_array(Node::jobs($status['queue'], $state), false))
            ->filter(fn (array $job) => is_array(json_decode($job['payload'], true)))
            ->map(fn (array $job) => InspectedJob::fromPayload($job['payload'], $job['attempts'], $job['queue']))
            ->values();
    }
}
