<?php

declare(strict_types=1);

namespace App\Compare;

use Illuminate\Database\DatabaseTransactionsManager;

/**
 * What must differ between queue:work and pogod. Each value is the first cell of a row in docs/laravel-queues.md.
 *
 * In the patterns, "-" marks a line that only queue:work's record has, "+" one that only pogod's has, and * any text.
 */
enum Difference: string
{
    case Php = 'PHP';
    case Transaction = 'a transaction that a job leaves open';
    case User = 'the user that a job has logged in';
    case WaitAfterCrash = 'the wait after a crash or a time-out';
    case Children = 'the processes that a job has started, at its time-out';
    case Stuck = 'a job is stuck in one call at its time-out';
    case MaxCrashes = 'a job with `retryUntil()` or without `$tries` that keeps crashing or exhausting memory';
    case EndInFailed = 'PHP ends during `failed()`';
    case RecordAfterDelete = 'a job fails after `delete()`, or by `markAsFailed()`';
    case Limits = 'a payload over `max_payload_bytes`, or a queue with a space or `/` in its name';
    case BulkEvents = '`JobQueueing` and `JobQueued` in `bulk()` and batches';
    case LockAfterRollback = 'a rollback drops a unique job with `afterCommit`';
    case OverlapAfterKill = 'a killed job has the lock of `WithoutOverlapping`';

    /** The others come from the node's own worker. */
    public function appliesRemotely(): bool
    {
        $ofHosts = [self::Php, self::User, self::WaitAfterCrash, self::Children, self::Stuck, self::MaxCrashes];

        return !in_array($this, $ofHosts, true);
    }

    /** @return list<string> the lines that a scenario with this difference must have */
    public function always(): array
    {
        return match ($this) {
            self::Php => ['- PHP: cli, can fork', '+ PHP: frankenphp, cannot fork'],
            self::Transaction => ['- next job sees transactions: 1', '+ log error: * left a transaction open *'],
            self::User => ['- next job sees user: 7'],
            self::WaitAfterCrash => ['- ran a#2', '+ a job waits 10 minutes'],
            self::Children => ['- child: runs', '+ child: has ended'],
            self::Stuck => ['- JobTimedOut a#1', '- WorkerStopping 1*'],
            self::MaxCrashes => ['- ran a#4', '+ failed() a MaxAttemptsExceededException(*', '+ failed record a *'],
            self::EndInFailed => ['+ failed() a MaxAttemptsExceededException(*', '+ failed record a *'],
            self::RecordAfterDelete => ['+ failed record a *'],
            self::Limits => ['- JobQueued a', '- stored: 1', '+ refused'],
            self::OverlapAfterKill => ['- a job waits 10 minutes', '- lock: *', '+ ran a#2'],
            self::BulkEvents => ['+ JobQueueing *', '+ JobQueued *'],
            self::LockAfterRollback => method_exists(DatabaseTransactionsManager::class, 'addCallbackForRollback')
                ? []
                : ['- lock: *laravel_unique_job:*'],
        };
    }

    /** @return list<string> the lines that may come with those: the events of an attempt that only one side makes */
    public function sometimes(): array
    {
        return match ($this) {
            self::WaitAfterCrash => ['- Job* a#2*', '- Looping', '- JobPopping'],
            self::MaxCrashes => ['- Job* a#4*', '+ Job* a#4*', '+ log error: a *'],
            self::OverlapAfterKill => ['- Job* a#2 released', '+ Job* a#2 deleted'],
            self::EndInFailed => ['+ Job* a#2*', '+ log error: a *', '+ Looping', '+ JobPopping'],
            default => [],
        };
    }
}
