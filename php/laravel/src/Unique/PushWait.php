<?php

declare(strict_types=1);

namespace Pogod\Laravel\Unique;

use Illuminate\Contracts\Queue\ShouldQueueAfterCommit;
use Pogod\Laravel\Payload\ChildMark;
use Pogod\Laravel\Payload\Destination;
use Pogod\Laravel\Settings\OutboxSettings;
use Pogod\Laravel\Settings\QueueConfig;
use Pogod\Laravel\Transactions\OpenTransactions;
use Pogod\Scopes\Scope;
use Pogod\Scopes\Scopes;
use Pogod\Scopes\TransactionScope;

/**
 * Foresees whether Router will hold a job's push. A job's lock is taken before that.
 *
 * @internal
 */
final class PushWait
{
    /** @return class-string<Scope>|null the kind of scope for whose end the job's push waits, if it is made now */
    public static function of(object $job): ?string
    {
        $mayWait = ($job->afterCommit ?? null) !== false;
        if ($mayWait && OutboxSettings::inTransaction() !== [] && !ChildMark::isPushing()) {
            return TransactionScope::class;
        }
        $holder = Scopes::holder();

        return $holder ? $holder::class : null;
    }

    /** Whether the job is to be dispatched after the commit of a transaction that is open. */
    public static function isForCommit(object $job): bool
    {
        return OpenTransactions::now() !== [] && ($job instanceof ShouldQueueAfterCommit
            || ($job->afterCommit ?? QueueConfig::hasAfterCommit((string) Destination::connectionOf($job))));
    }
}
