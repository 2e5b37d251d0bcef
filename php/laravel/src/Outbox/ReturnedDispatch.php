<?php

declare(strict_types=1);

namespace Pogod\Laravel\Outbox;

use Closure;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Database\DatabaseManager;
use Illuminate\Foundation\Bus\PendingClosureDispatch;
use Illuminate\Foundation\Bus\PendingDispatch;
use LogicException;
use Pogod\Laravel\Queue\Connector;
use Pogod\Laravel\Steps\Destination;

/**
 * Makes the job of `DB::transaction(fn () => Job::dispatch())` a row.
 *
 * Laravel dispatches when the result of dispatch() is dropped: after the commit, and also if that fails. So the result
 * is dropped within the transaction, and the caller gets this in its place.
 *
 * @internal
 */
final class ReturnedDispatch extends PendingClosureDispatch
{
    /** The methods of the parent all call the job, and those calls must fail. */
    private function __construct(private readonly object $dispatched)
    {
        parent::__construct(new class {
            /** @param list<mixed> $arguments */
            public function __call(string $method, array $arguments): never
            {
                throw new LogicException("The job is queued already. Call $method() within its transaction.");
            }
        });
    }

    public function __destruct()
    {
        // The job is dispatched already.
    }

    /** The facade DB passes transaction() to a macro of that name. */
    public static function watch(): void
    {
        if (!DatabaseManager::hasMacro('transaction')) {
            DatabaseManager::macro('transaction', function (Closure $callback, mixed ...$others): mixed {
                $work = static fn (mixed ...$given): mixed => ReturnedDispatch::replace($callback(...$given));

                return $this->connection()->transaction($work, ...$others);
            });
        }
    }

    /** A job that would not wait for the commit is left as it is. */
    public static function replace(mixed $result): mixed
    {
        $job = $result instanceof PendingDispatch && !$result->afterResponse ? $result->job : null;
        $mayWait = $job instanceof ShouldQueue && ($job->afterCommit ?? null) !== false;

        return $mayWait && self::becomesRow($job) ? new self($job) : $result;
    }

    public function getJob(): object
    {
        return $this->dispatched;
    }

    private static function becomesRow(object $job): bool
    {
        if (array_intersect_key(OpenTransactions::now(), app(Outboxes::class)->all()) === []) {
            return false;
        }
        $name = Destination::of($job)->connection ?? config('queue.default');

        return Connector::drives(is_object($name) ? (string) ($name->value ?? $name->name) : $name);
    }
}
