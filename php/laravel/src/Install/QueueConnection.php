<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use InvalidArgumentException;
use Pogod\Laravel\Outbox\Outboxes;
use Pogod\Laravel\Queue\Connector;
use Pogod\Laravel\Queue\Settings;
use Pogod\Laravel\Steps\EncryptedResults;
use Pogod\Laravel\Steps\Handler;

/**
 * Makes pogod the default connection, and keeps what the application relies on in the former one.
 *
 * @internal
 */
final class QueueConnection
{
    public const SCRIPT = 'queue-worker.php';

    /** Laravel 5.7 renamed the variable, but an upgraded application may have kept its file. */
    private const VARIABLES = ['QUEUE_CONNECTION', 'QUEUE_DRIVER'];

    /** The names that both pogod and .env take as they are. */
    private const QUEUE_NAME = '/^(?!failures$)[\w.:{}@+-]{1,128}$/D';

    /** Whether no job can wait elsewhere, and no worker of another connection can be running. */
    public static function wasSync(): bool
    {
        return self::setting((string) config('queue.default'), 'driver') === 'sync' && !Horizon::isConfigured();
    }

    public static function takeOver(Plan $plan): void
    {
        if (!$plan->isRemote) {
            $plan->scripts[] = self::SCRIPT;
        }

        $current = (string) config('queue.default');
        if (Connector::drives($current)) {
            $plan->defaultQueue = Supervisor::queueOf($current);

            return;
        }

        // A developer's .env may say sync, while the servers run Horizon.
        $former = self::setting($current, 'driver') === 'sync' && Horizon::isConfigured() ? 'redis' : $current;
        self::choose($plan, $current);
        self::keepQueueName($plan, $former);
        self::keepTransactions($plan, $former);
        self::keepRetryAfter($plan, $former);
        self::mentionWaitingJobs($plan, $former);
        $isNew = !(new Installation())->exists() && !Outboxes::areConfigured();
        if ($isNew) { // no older worker and no older code depends on the defaults
            $plan->choose(Handler::STRICT_VARIABLE, true, Handler::STRICT_SETTING);
            $plan->choose(EncryptedResults::VARIABLE, true, EncryptedResults::SETTING);
        }

        if (!$plan->isRemote) {
            $plan->notes[] = 'In the environment local, queue:listen now starts a node unless one runs. '
                . 'So `composer run dev` needs no change.';
        }
    }

    public static function addWorker(Plan $plan): void
    {
        $plan->addWorker('default', [$plan->defaultQueue], ['processes' => 4, 'env' => ['QUEUE_TRIES' => '1']]);
        $plan->urgent[] = "Only the queue \"$plan->defaultQueue\" has a [[worker]], with 1 try and 90 s for a job. In "
            . 'pogod.toml, add the queues, tries and time-outs that you give to queue:work.';
    }

    private static function choose(Plan $plan, string $current): void
    {
        $variable = (new ConfigFile('queue'))->variableOfDefault(self::VARIABLES);
        if ($variable === null) {
            $plan->urgent[] = "Jobs still go to $current, because config/queue.php does not read QUEUE_CONNECTION. "
                . "Write 'default' => env('QUEUE_CONNECTION', '$current') there, and run pogod:install again.";

            return;
        }

        $plan->choose($variable, 'pogod', 'queue.default');
        $plan->testEnv[$variable] = self::setting($current, 'driver') === 'database' ? $current : 'sync';
    }

    private static function keepQueueName(Plan $plan, string $former): void
    {
        $plan->defaultQueue = Supervisor::queueOf('pogod');
        $name = Supervisor::queueOf($former);
        if ($name === $plan->defaultQueue || $plan->defaultQueue !== 'default') {
            return;
        }

        if (preg_match(self::QUEUE_NAME, $name)) {
            $plan->choose(Settings::QUEUE_VARIABLE, $plan->defaultQueue = $name, 'queue.connections.pogod.queue');
        } else {
            $plan->checks[] = "Jobs that name no queue went to $name, and now go to default.";
        }
    }

    /** The driver database writes a job within the open transaction, so a rollback takes the job away. */
    private static function keepTransactions(Plan $plan, string $former): void
    {
        $waits = (bool) self::setting($former, 'after_commit');

        if (self::setting($former, 'driver') === 'database') {
            $database = (string) (self::setting($former, 'connection') ?: config('database.default'));
            try {
                OutboxSetup::addWithFallback($plan, $database);
                $plan->notes[] = "The connection $former kept jobs in their transaction. An outbox now does that.";
            } catch (InvalidArgumentException) {
                $waits = true;
                $plan->checks[] = "The database $database cannot have an outbox. Jobs now wait for the commit, and a "
                    . 'crash just after it can lose them.';
            }
        }

        if ($waits) {
            $plan->choose(Settings::AFTER_COMMIT_VARIABLE, true, 'queue.connections.pogod.after_commit');
        }
    }

    /** Only remote workers need it: a node sees the death of its own. */
    private static function keepRetryAfter(Plan $plan, string $former): void
    {
        $seconds = (int) self::setting($former, 'retry_after');
        if (!$plan->isRemote || $seconds <= 0 || self::setting('pogod', 'lease_without_timeout') !== null) {
            return;
        }

        $plan->choose(Settings::LEASE_VARIABLE, (string) $seconds, 'queue.connections.pogod.lease_without_timeout');
        $plan->notes[] = "A job without a time-out may go to another worker after $seconds s, as by retry_after of "
            . "$former. If yours take longer, raise " . Settings::LEASE_VARIABLE . '.';
    }

    private static function mentionWaitingJobs(Plan $plan, string $former): void
    {
        $driver = self::setting($former, 'driver');
        if (in_array($driver, [null, 'null', 'sync'], true)) {
            return;
        }

        $plan->urgent[] = in_array($driver, ['redis', 'database'], true)
            ? "Jobs wait in the connection $former. Once the node runs, bring them over with "
                . "`php artisan pogod:move $former pogod`. docs/moving.md is the guide."
            : "Keep a worker for the connection $former until it is empty, delayed jobs included.";
        if (!Horizon::isConfigured()) {
            $plan->urgent[] = "Let your old workers name their connection, as in `queue:work $former`. "
                . 'Otherwise they turn to pogod at their next start.';
        }
    }

    private static function setting(string $connection, string $key): mixed
    {
        return config("queue.connections.$connection.$key");
    }
}
