<?php

declare(strict_types=1);

namespace Pogod\Move;

use Closure;

/**
 * The other queue system: Redis, or a table. Its workers may run during each call, and each call may be the mover's
 * last. So a job is always in exactly one place: its queue, a chunk, or aside.
 *
 * @internal
 */
interface OtherQueue
{
    /** Tells it from the stores of other connections and applications, in words. */
    public function place(): string;

    /** @return list<string> the queues that have jobs, also parked ones, or a receipt */
    public function queues(): array;

    /** Why no job can move into or out of this queue, however often one tries. Its jobs can then only be counted. */
    public function obstacle(string $queue): ?string;

    /** Counts the jobs that are ready or delayed. */
    public function countWaiting(string $queue): int;

    /** Counts the jobs that workers hold, without those that are overdue. */
    public function countRunning(string $queue): int;

    /** Counts the jobs that a worker has held for longer than it may. That worker is dead, or slow. */
    public function countOverdue(string $queue): int;

    /** Lets the overdue jobs wait again, as a worker would before it takes the next job. */
    public function releaseOverdue(string $queue): void;

    /** @return iterable<MovedJob> the jobs that wait; it changes nothing */
    public function peek(string $queue): iterable;

    /** Returns a chunk that is parked, if there is one. */
    public function parked(string $queue): ?Chunk;

    /** Parks the next jobs that wait, in one atomic step. Null: none waits. */
    public function park(string $queue, Token $token, int $mostJobs): ?Chunk;

    /**
     * Deletes a chunk, but sets some of its jobs aside. There the next park() does not find them.
     *
     * @param list<MovedJob> $aside
     */
    public function finish(string $queue, Chunk $chunk, array $aside): void;

    /** Returns the jobs that were set aside to their places in the queue. */
    public function putBack(string $queue): void;

    /**
     * Adds jobs, and a receipt that says so: both, or neither. It announces that first, and a receipt() after the
     * announcement calls the write off.
     *
     * @param list<MovedJob>       $jobs
     * @param Closure(): void $check is called between the two, and throws if another mover may have come before
     */
    public function write(string $queue, array $jobs, string $receipt, Closure $check): void;

    /** Null: no write() has taken place since forgetReceipt(), and none is under way. */
    public function receipt(string $queue): ?string;

    public function forgetReceipt(string $queue): void;
}
