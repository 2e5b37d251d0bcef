<?php

declare(strict_types=1);

namespace Pogod\Laravel\Outbox;

use Closure;
use Illuminate\Broadcasting\PendingBroadcast;
use Illuminate\Contracts\Broadcasting\ShouldBroadcast;
use Illuminate\Contracts\Broadcasting\ShouldBroadcastNow;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Database\Connection;
use Illuminate\Database\DatabaseManager;
use Illuminate\Foundation\Bus\PendingDispatch;
use Illuminate\Support\Collection;
use Pogod\Laravel\Queue\Connector;
use Pogod\Laravel\Steps\Destination;
use Pogod\Outbox\Warnings;
use Pogod\Scopes\Scopes;

/**
 * Finds the job of `DB::transaction(fn () => Job::dispatch())` before the commit. Laravel dispatches it when the result
 * is dropped, which is after the transaction. Its caller may still change it, so it cannot be made a row any sooner.
 *
 * @internal
 */
final class ReturnedDispatch
{
    /** The facade DB passes transaction() to a macro of that name. */
    public static function watch(): void
    {
        if (DatabaseManager::hasMacro('transaction')) {
            return;
        }

        DatabaseManager::macro('transaction', function (Closure $callback, mixed ...$others): mixed {
            // @mago-expect analysis:non-existent-method(2) a macro is bound to the DatabaseManager
            $name = $this->getDefaultConnection();
            $work = static fn (Connection $connection): mixed => ReturnedDispatch::check($callback, $connection, $name);

            return $this->connection()->transaction($work, ...$others);
        });
    }

    /** Calls the closure of a transaction, and returns its result. */
    public static function check(Closure $work, Connection $connection, string $name): mixed
    {
        $result = $work($connection);

        $job = self::jobIn($result);
        $isOutermost = $job !== null && OpenTransactions::isOutside($connection->transactionLevel() - 1);
        if (!$isOutermost || Scopes::step() || !in_array($name, Outboxes::inTransaction(), true)) {
            return $result;
        }

        if (Outboxes::areStrict()) {
            unset($result); // makes the job a row, which the rollback takes away

            throw Warnings::refusal($job, Unprotected::RETURNED);
        }
        app(Outboxes::class)->all()[$name]->tellOfUnprotected($job, Unprotected::RETURNED);

        return $result;
    }

    /** The class of a job or an event that is yet to be queued on pogod. Only the top of a list is searched. */
    private static function jobIn(mixed $result): ?string
    {
        $values = $result instanceof Collection ? $result->all() : $result;
        foreach (is_array($values) ? $values : [$values] as $value) {
            $class = match (true) {
                $value instanceof PendingDispatch => self::jobOf($value),
                $value instanceof PendingBroadcast => self::eventOf($value),
                default => null,
            };
            if ($class !== null) {
                return $class;
            }
        }

        return null;
    }

    private static function jobOf(PendingDispatch $pending): ?string
    {
        // The closures are bound, and a job or an event may have such members.
        // @mago-expect analysis:non-existent-property(3)
        $job = (fn (): mixed => $this->afterResponse ? null : $this->job)->call($pending);
        $mayWait = $job instanceof ShouldQueue && ($job->afterCommit ?? null) !== false;

        return $mayWait && Destination::isPogod($job) ? $job::class : null;
    }

    private static function eventOf(PendingBroadcast $pending): ?string
    {
        // The closures are bound, and a job or an event may have such members.
        // @mago-expect analysis:non-existent-property(2)
        $event = (fn (): mixed => $this->event ?? null)->call($pending);
        $isQueued = $event instanceof ShouldBroadcast && !$event instanceof ShouldBroadcastNow;

        return $isQueued && Connector::drives($event->connection ?? config('queue.default')) ? $event::class : null;
    }
}
