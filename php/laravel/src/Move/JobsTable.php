<?php

declare(strict_types=1);

namespace Pogod\Laravel\Move;

use Closure;
use Exception;
use Illuminate\Database\Connection;
use Illuminate\Support\Arr;
use Illuminate\Support\Facades\DB;
use InvalidArgumentException;
use Pogod\Move\MovedJob;
use Pogod\Move\SqlQueue;

/**
 * The table of the queue driver "database".
 *
 * @internal
 */
final class JobsTable extends SqlQueue
{
    private readonly Connection $database;

    /** Seconds after which a worker counts as dead. */
    private readonly int $retryAfter;

    /** @param string $connection of config/queue.php */
    public function __construct(string $connection)
    {
        $settings = config("queue.connections.$connection");
        $this->database = DB::connection($settings['connection'] ?? null);
        if (!in_array($this->database->getDriverName(), ['sqlite', 'mysql', 'mariadb', 'pgsql'], true)) {
            throw new InvalidArgumentException('pogod:move needs SQLite, MySQL, MariaDB or PostgreSQL.');
        }
        $this->database->unsetEventDispatcher(); // a monitor would keep each payload in memory

        // Another connection may use the same table for jobs that take longer.
        $this->retryAfter = collect(config('queue.connections'))
            ->where('driver', 'database')
            ->where('table', $settings['table'])
            ->max(static fn (array $other): int => (int) ($other['retry_after'] ?? 60));

        $table = $this->database->getQueryGrammar()->wrapTable($settings['table']);
        parent::__construct($table, 'queue', 'payload', 'reserved_at', 'id');
    }

    public function place(): string
    {
        $hosts = implode(',', (array) $this->database->getConfig('host'));
        $more = array_map($this->database->getConfig(...), ['port', 'unix_socket', 'search_path']);
        $address = implode(':', array_filter([$hosts, ...Arr::flatten($more), $this->database->getDatabaseName()]));

        return "the table $this->table of $address";
    }

    protected function overdue(): array
    {
        return ['reserved_at <= ?', time() - $this->retryAfter];
    }

    protected function held(): array
    {
        return ['reserved_at > ?', time() - $this->retryAfter];
    }

    protected function jobOf(array $row): MovedJob
    {
        $payload = $row['payload'];
        if ($row['attempts'] > 0 || str_contains($payload, '"attempts"')) {
            $payload = Members::with($payload, ['attempts' => (int) $row['attempts']]);
        }

        return new MovedJob((int) $row['id'], $payload, (float) $row['available_at']);
    }

    protected function rowOf(MovedJob $job): array
    {
        return [
            'payload' => Members::with($job->payload, ['attempts' => null]),
            'attempts' => min(Members::attemptsIn($job->payload), 254), // MySQL has one byte, and a worker adds one
            'reserved_at' => null,
            'available_at' => max(time(), (int) ceil($job->dueAt)),
            'created_at' => time(),
        ];
    }

    protected function select(string $sql, array $values): array
    {
        $rows = $this->database->select($sql, $values, useReadPdo: false);

        // @mago-expect analysis:invalid-return-statement select() returns a list
        return array_map(static fn (mixed $row): array => array_change_key_case((array) $row), $rows);
    }

    protected function execute(string $sql, array $values): int
    {
        return $this->database->affectingStatement($sql, $values);
    }

    protected function transaction(Closure $work): void
    {
        try {
            $this->database->transaction($work);
        } catch (Exception $e) {
            rescue(fn () => $this->database->getPdo()->rollBack(), report: false);
            $this->database->disconnect();

            throw $e;
        }
    }
}
