<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use Closure;
use Illuminate\Queue\CallQueuedClosure;
use InvalidArgumentException;
use Pogod\Handle;
use Pogod\JobStatus;
use Pogod\Laravel\Payload\Tracking;
use Pogod\Laravel\Reports\Result;
use Pogod\Node\Handles;
use Pogod\Scopes\BlockScope;
use Pogod\Scopes\Scopes;

/** Follows a job by its handle, and dispatches many jobs at once. Its methods are static. */
final class Pogod
{
    /**
     * Calls `$work`, and returns its result. The jobs that it dispatches to pogod are pushed at its end, in one commit
     * for each 1,000. It is no transaction: they are pushed also if `$work` throws, or if another of them is refused.
     *
     * @template T
     *
     * @param callable(): T $work
     *
     * @return T
     *
     * @throws \Pogod\PushesFailed if some pushes were not accepted
     */
    public static function together(callable $work): mixed
    {
        return BlockScope::run($work);
    }

    /**
     * Dispatches a job, and returns a handle for job(). A unique job that is dropped leaves its handle `unknown`.
     *
     * @param Handle|string|null $handle by default that from track(), or else a random one
     */
    public static function dispatch(object $job, Handle|string|null $handle = null): Handle
    {
        // The caller may dispatch its object again, as another job.
        $copy = $job instanceof Closure ? CallQueuedClosure::create($job) : clone $job;
        $handle = self::give($copy, $handle ?? Tracking::handleOf($job));
        dispatch($copy);

        return $handle;
    }

    /**
     * Gives a handle to a job that you dispatch yourself, as in a chain or a batch.
     *
     * @param Handle|string|null $handle by default a random one
     *
     * @throws InvalidArgumentException unless the job uses Reports
     */
    public static function track(object $job, Handle|string|null $handle = null): Handle
    {
        if (!Tracking::hasProperty($job)) {
            throw new InvalidArgumentException(
                $job::class . ' cannot keep a handle: let it use ' . Reports::class . ', or call Pogod::dispatch().',
            );
        }

        return self::give($job, $handle);
    }

    /**
     * Tells what has become of the job with a handle. A text that cannot be a handle is `unknown`.
     *
     * @param float $wait seconds to wait for the job's end, up to an hour
     *
     * @throws PogodException if no node can tell
     */
    public static function job(Handle|string $handle, float $wait = 0.0): JobStatus
    {
        if ($fake = PogodFake::current()) {
            return $fake->status((string) $handle);
        }

        Scopes::flush();

        return Result::open((new Handles(Node::gateway(), PogodException::class))->status((string) $handle, $wait));
    }

    /** Until the test ends, job() asks no node and does not wait. */
    public static function fake(): PogodFake
    {
        return PogodFake::current() ?? app()->instance(PogodFake::class, new PogodFake());
    }

    private static function give(object $job, Handle|string|null $given): Handle
    {
        $handle = Tracking::give($job, $given);
        PogodFake::current()?->expect($handle);

        return $handle;
    }
}
