<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use InvalidArgumentException;
use Pogod\Laravel\Reports\JobLog;
use Pogod\Laravel\Settings\OutboxSettings;
use Pogod\Laravel\Settings\QueueConfig;
use Pogod\Laravel\Settings\Replaced;
use Pogod\Laravel\Settings\Settings;
use Pogod\Native\ReservingSource;

/**
 * Sends the jobs to pogod, and keeps what the application relies on in the former connection.
 *
 * @internal
 */
final class QueueConnection
{
    public const SCRIPT = 'queue-worker.php';

    private const WORK_AHEAD = 'queue.connections.pogod.work_ahead';

    /** Laravel 5.7 renamed the variable, but an upgraded application may have kept its file. */
    private const VARIABLES = ['QUEUE_CONNECTION', 'QUEUE_DRIVER'];

    /** The names that both pogod and .env take as they are. */
    private const QUEUE_NAME = '/^(?!failures$)[\w.:{}@+-]{1,128}$/D';

    /** Whether no job can wait elsewhere, and no worker of another connection can be running. */
    public static function wasSync(): bool
    {
        return self::setting((string) config('queue.default'), 'driver') === 'sync' && !Horizon::isConfigured();
    }

    /** @param non-empty-list<string> $names each keeps the queue and the after_commit that it has on the server */
    public static function replace(Plan $plan, array $names): void
    {
        $plan->choose(Replaced::VARIABLE, implode(',', $names), Replaced::SETTING);
        $plan->testEnv[Replaced::VARIABLE] = '';
        self::follow($plan, array_map(Replaced::former(...), $names));
    }

    /** Makes pogod the default connection, in place of the one that this machine has. */
    public static function takeOver(Plan $plan): void
    {
        $current = (string) config('queue.default');
        if (QueueConfig::isPogod($current)) {
            return;
        }

        // A developer's .env may say sync, while the servers run Horizon.
        $former = self::setting($current, 'driver') === 'sync' && Horizon::isConfigured() ? 'redis' : $current;
        self::choose($plan, $current);
        self::keepQueueName($plan, $former);
        self::follow($plan, [$former]);
        if (self::setting($former, 'after_commit')) {
            $plan->choose(Settings::AFTER_COMMIT_VARIABLE, true, 'queue.connections.pogod.after_commit');
        }
        $plan->todo[] = in_array(self::setting($former, 'driver'), ['sync', 'null', null], true)
            ? "The former connection here is $former. If your servers have another, name it with --from."
            : "Jobs may wait in $former: keep `queue:work $former`, or use --from and pogod:move "
                . '(`pogod help docs/moving.md`).';
    }

    /** @param list<string> $connections besides the default one */
    public static function addWorker(Plan $plan, array $connections): void
    {
        $queues = [$plan->defaultQueue, ...array_map(QueueConfig::queueOf(...), $connections)];
        $plan->addWorker('default', $queues, ['processes' => 4, 'env' => ['QUEUE_TRIES' => '1']]);
        $plan->urgent[] = 'A job has 1 try and 90 s. If you give queue:work other limits, write them in pogod.toml.';
    }

    /** @param non-empty-list<string> $formers */
    private static function follow(Plan $plan, array $formers): void
    {
        foreach ($formers as $former) {
            if (self::setting($former, 'driver') === 'database') {
                self::keepTransactions($plan, $former);
            }
        }

        $isNew = !(new Installation())->exists() && !OutboxSettings::areConfigured();
        if ($isNew && config(JobLog::SETTING) === null) {
            $plan->choose(JobLog::VARIABLE, 'info', JobLog::SETTING);
        }
        if ($isNew && !$plan->isRemote && config(self::WORK_AHEAD) === null) {
            $plan->choose(ReservingSource::WORK_AHEAD, 'auto', self::WORK_AHEAD);
        }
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
        $plan->defaultQueue = QueueConfig::queueOf('pogod');
        $name = QueueConfig::queueOf($former);
        if ($plan->defaultQueue === 'default' && $name !== 'default' && preg_match(self::QUEUE_NAME, $name)) {
            $plan->choose(Settings::QUEUE_VARIABLE, $plan->defaultQueue = $name, 'queue.connections.pogod.queue');
        }
    }

    /** The driver database writes a job within the open transaction, so a rollback takes the job away. */
    private static function keepTransactions(Plan $plan, string $former): void
    {
        $database = (string) (self::setting($former, 'connection') ?: config('database.default'));
        try {
            OutboxSetup::addWithFallback($plan, $database);
        } catch (InvalidArgumentException) {
            $plan->choose(Settings::AFTER_COMMIT_VARIABLE, true, 'queue.connections.pogod.after_commit');
            $plan->checks[] = "The database $database cannot have an outbox. Jobs now wait for the commit, and a "
                . 'crash just after it can lose them.';
        }
    }

    private static function setting(string $connection, string $key): mixed
    {
        return config("queue.connections.$connection.$key");
    }
}
