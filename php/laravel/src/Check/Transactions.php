<?php

declare(strict_types=1);

namespace Pogod\Laravel\Check;

use Exception;
use Illuminate\Support\Arr;
use Pogod\Check\Finding;
use Pogod\Laravel\Outbox\LaravelDatabase;
use Pogod\Laravel\Settings\OutboxSettings;
use Pogod\Laravel\Settings\QueueConfig;
use Pogod\Laravel\Settings\Replaced;
use Pogod\Laravel\Settings\Settings;

/**
 * Compares what a rollback does to a job now with what it did in the former connections.
 *
 * @internal
 */
final class Transactions
{
    /** @var list<string> the databases that have an outbox */
    private readonly array $outboxes;

    public function __construct()
    {
        $this->outboxes = OutboxSettings::namesIn(config(OutboxSettings::SETTING));
    }

    /**
     * @param list<string> $former
     *
     * @return list<Finding>
     */
    public function findings(array $former): array
    {
        $findings = array_filter([
            ...array_map(self::faultOfOutbox(...), $this->outboxes),
            ...array_map($this->lossOfTransaction(...), $former),
            ...array_map(self::lossOfAfterCommit(...), $former),
        ]);

        return array_values($findings) ?: [$former === []
            ? Finding::note('No former connection is known. To compare with one, give pogod:check --from=NAME.')
            : Finding::ok('A rollback takes back the jobs that it took back before.')];
    }

    private static function faultOfOutbox(string $name): ?Finding
    {
        $default = config('database.default');
        $rename = $name === $default
            ? []
            : ['If this server has another database, write in .env: ' . OutboxSettings::VARIABLE . "=$default"];
        try {
            $database = new LaravelDatabase($name);
            $isWhole = !$database->isChosen() || $database->hasTable();
        } catch (Exception $e) {
            return Finding::problem("The outbox of \"$name\" cannot be used: {$e->getMessage()}", ...$rename);
        }

        $remedy = ['Run `php artisan migrate`.', ...$rename];

        return $isWhole ? null : Finding::problem("The outbox of \"$name\" has no table.", ...$remedy);
    }

    /** With after_commit, the driver database has written no job within a transaction. */
    private function lossOfTransaction(string $former): ?Finding
    {
        $database = FormerConnections::databaseOf($former);
        if ($database === null || QueueConfig::hasAfterCommit($former) || in_array($database, $this->outboxes, true)) {
            return null;
        }

        $name = Replaced::present($former);
        $usable = array_filter($this->outboxes, static fn (string $one): bool => self::faultOfOutbox($one) === null);
        $now = self::impatientHeir($former) === null
            ? 'a crash after the commit loses them'
            : 'the job of a transaction that is rolled back runs';

        return Finding::problem(
            "The connection \"$name\" kept jobs in the transactions of \"$database\". Now $now.",
            self::faultOfOutbox($database) === null
                ? 'Write in .env:'
                : 'Deploy what `php artisan pogod:install --outbox` writes, migrate, and write in .env:',
            OutboxSettings::VARIABLE . '=' . implode(',', [...$usable, $database]),
        );
    }

    private static function lossOfAfterCommit(string $former): ?Finding
    {
        $heir = self::impatientHeir($former);
        if (!QueueConfig::hasAfterCommit($former) || $heir === null) {
            return null;
        }

        return Finding::problem(
            "The connection \"$former\" has after_commit, and \"$heir\" has not. So jobs run before their commit.",
            $heir === 'pogod'
                ? 'Write in .env: ' . Settings::AFTER_COMMIT_VARIABLE . '=true'
                : "Give \"$heir\" this line in config/queue.php: 'after_commit' => true,",
        );
    }

    /** A connection without after_commit that gets the jobs of a former one: its name, or the default "pogod". */
    private static function impatientHeir(string $former): ?string
    {
        $heirs = [Replaced::present($former)];
        if (config('queue.default') === 'pogod') {
            $heirs[] = 'pogod';
        }

        return Arr::first($heirs, static fn (string $name): bool => !QueueConfig::hasAfterCommit($name));
    }
}
