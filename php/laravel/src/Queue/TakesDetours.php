<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Bus\BatchRepository;
use Illuminate\Bus\DatabaseBatchRepository;
use Illuminate\Queue\Events\JobQueued;
use Illuminate\Support\Collection;
use Pogod\Laravel\Outbox\OpenTransactions;
use Pogod\Laravel\Steps\ChildJobs;
use Pogod\Node\Collector;

/**
 * The part of PogodQueue that hands jobs to a Detour.
 *
 * @internal
 */
trait TakesDetours
{
    private function pushByDetour(mixed $job, string $payload, string $queue, mixed $delay, DispatchLock $lock): string
    {
        $options = ['delay' => $this->delayInSeconds($delay)] + Options::of($payload);
        $dispatch = $this->dispatchOf(compact('job', 'queue', 'payload', 'delay', 'options', 'lock'));

        return (new Detour($this->timingOf($job)))->push($dispatch);
    }

    /** @param Collection<int, array<string, mixed>> $pushes as bulk() has prepared them */
    private function bulkByDetour(string $queue, Collection $pushes): void
    {
        $timingOf = fn (array $push): Timing => $this->timingOf($push['job']);
        $byTiming = $pushes->groupBy(fn (array $push): string => Detour::effective($timingOf($push))->name);

        foreach ($byTiming as $some) {
            $dispatches = $some->map($this->dispatchOf(...))->all();
            (new Detour($timingOf($some[0])))->pushAll($dispatches, function () use ($queue, $some): void {
                ChildJobs::noteBulk($some->pluck('job'));
                $this->pushAll($queue, $some);
            });
        }
    }

    /**
     * Unless the application has a transaction open, two bulks do not become rows. That of a step is pushed with its
     * result. And only the node can refuse a signalKey() that is taken, for which a batch would wait for ever.
     *
     * @param Collection<int, array<string, mixed>> $pushes
     */
    private function passesOutbox(string $queue, Collection $pushes): bool
    {
        $isBatch = isset($pushes[0]['job']->batchId) && app(BatchRepository::class) instanceof DatabaseBatchRepository;
        $transactions = array_sum(array_column(OpenTransactions::now(), 'level'));
        if ($transactions > ($isBatch ? 1 : 0)) {
            return false;
        }

        return Collector::isActive() || ($pushes->whereNotNull('key')->isNotEmpty() && Node::answers($queue));
    }

    private function timingOf(mixed $job): Timing
    {
        return match (true) {
            (bool) $this->shouldDispatchAfterCommit($job) => Timing::AfterCommit,
            is_object($job) && ($job->afterCommit ?? null) === false => Timing::BeforeCommit,
            default => Timing::Unsaid,
        };
    }

    /** @param array<string, mixed> $push */
    private function dispatchOf(array $push): Dispatch
    {
        ['job' => $job, 'queue' => $queue, 'payload' => $payload, 'delay' => $delay] = $push;
        $isLaravel10 = !property_exists(JobQueued::class, 'queue');

        return new Dispatch(
            $queue,
            $payload,
            $push['options'],
            $push['lock'],
            queueing: fn () => $isLaravel10
                ? $this->raiseJobQueueingEvent($job, $payload)
                : $this->raiseJobQueueingEvent($queue, $job, $payload, $delay),
            queued: fn (string $id) => $isLaravel10
                ? $this->raiseJobQueuedEvent($id, $job, $payload)
                : $this->raiseJobQueuedEvent($queue, $id, $job, $payload, $delay),
        );
    }
}
