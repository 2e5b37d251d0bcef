<?php

declare(strict_types=1);

namespace Pogod\Outbox;

use Pogod\Pushes\Answer;
use Pogod\Pushes\Portion;
use Pogod\Pushes\Push;

/**
 * All SQL of an outbox. What it writes is ASCII, so any character set keeps it.
 *
 * | Column | Type | |
 * |---|---|---|
 * | id | varchar(42), the primary key | see Keys |
 * | queue_hash | varchar(16) | see Row::hashOf() |
 * | push | the longest text | JSON with queue, payload and options |
 * | bytes | integer | of that |
 * | created_at | bigint | unix milliseconds |
 * | retry_at | bigint, 0 by default | |
 * | refusal | text, or null | |
 *
 * @internal
 */
final class Table
{
    /** A longer push is read by a statement of its own, so that no page fills PHP's memory. */
    private const SHORT_PUSH = 4096;

    private const KEYS_IN_STATEMENT = 500;
    private const ROWS_IN_INSERT = 100;
    private const BYTES_IN_INSERT = 512 << 10;
    private const LONGEST_PAYLOAD = 15 << 20;
    private const LONGEST_REFUSAL = 1000;

    public function __construct(private readonly Database $database)
    {
    }

    /** Why no node would take a push, whatever its queues are. Null if one might. */
    public static function faultOf(Push $push): ?Answer
    {
        if (strlen($push->payload) > self::LONGEST_PAYLOAD) {
            return new Answer(Answer::TOO_LARGE, 'the payload is over 15 MiB');
        }

        return json_encode($push->entry()) === false
            ? Answer::invalid('the payload is not UTF-8, or an option cannot be sent as JSON')
            : null;
    }

    /** @param array<string, Push> $pushes by their keys */
    public function insert(array $pushes): void
    {
        $now = Row::now();
        $rows = [];
        $bytes = 0;
        foreach ($pushes as $key => $push) {
            $json = json_encode($push->entry(), JSON_UNESCAPED_SLASHES | JSON_THROW_ON_ERROR);
            $rows[] = [$key, Row::hashOf($push->queue), $json, strlen($json), $now];
            $bytes += strlen($json);

            if (count($rows) === self::ROWS_IN_INSERT || $bytes >= self::BYTES_IN_INSERT) {
                $this->insertRows($rows);
                $rows = [];
                $bytes = 0;
            }
        }

        if ($rows !== []) {
            $this->insertRows($rows);
        }
    }

    /**
     * Reads the first rows of a span, about as many as one call takes.
     *
     * @return array{list<Row>, bool} the rows, and whether more may follow
     */
    public function page(Span $span): array
    {
        // The application's connection may read uncommitted rows. This holds for the next statement only.
        if (!$span->hasEnded && $this->database->isMySql()) {
            $this->database->execute('SET TRANSACTION ISOLATION LEVEL REPEATABLE READ', []);
        }

        $short = 'CASE WHEN bytes <= ' . self::SHORT_PUSH . ' THEN push END AS push';
        $found = $this->database->select(
            "SELECT id, $short, bytes, created_at, retry_at, refusal FROM {$this->database->table()} "
                . "WHERE $span->sql ORDER BY id LIMIT " . Portion::MOST_JOBS,
            $span->values,
        );

        $taken = [];
        $bytes = 0;
        foreach ($found as $columns) {
            $bytes += (int) $columns['bytes'];
            if ($bytes > Portion::MOST_BYTES && $taken !== []) {
                break;
            }
            $taken[] = $columns;
        }

        return [$this->withLongPushes($taken), count($taken) < count($found) || count($found) === Portion::MOST_JOBS];
    }

    /**
     * @param list<string> $keys
     *
     * @return list<string> those that have a row
     */
    public function existing(array $keys): array
    {
        return array_column($this->selectByKeys('id', $keys), 'id');
    }

    /** @param list<string> $keys */
    public function delete(array $keys): void
    {
        foreach (array_chunk($keys, self::KEYS_IN_STATEMENT) as $some) {
            $this->database->execute($this->deletionOf($some), $some);
        }
    }

    /** Keeps why the push of a row was refused, and when it is to be tried again. */
    public function refuse(Row $row, string $why, int $retryAt): void
    {
        $why = substr(preg_replace('/[^ -~]+/', '?', $why), 0, self::LONGEST_REFUSAL);
        if ($why !== $row->refusal || $retryAt !== $row->retryAt) {
            $sql = "UPDATE {$this->database->table()} SET refusal = ?, retry_at = ? WHERE id = ?";
            $this->database->execute($sql, [$why, $retryAt, $row->key]);
        }
    }

    public function summary(): Summary
    {
        [$all] = $this->database->select(
            'SELECT COUNT(*) AS waiting, COUNT(refusal) AS refused, MIN(created_at) AS oldest, MAX(refusal) AS reason '
                . "FROM {$this->database->table()}",
            [],
        );
        $age = $all['oldest'] === null ? 0 : max(0, Row::now() - (int) $all['oldest']);

        return new Summary((int) $all['waiting'], (int) $all['refused'], $age / 1000, (string) $all['reason']);
    }

    /** @return list<Row> the oldest rows that were refused, without their pushes */
    public function refused(int $most): array
    {
        return array_map(Row::of(...), $this->database->select(
            "SELECT id, NULL AS push, created_at, retry_at, refusal FROM {$this->database->table()} "
                . "WHERE refusal IS NOT NULL ORDER BY id LIMIT $most",
            [],
        ));
    }

    /**
     * For a list of keys, InnoDB also locks rows beside them, and waits for the transactions that have written those.
     * A join locks only the rows that it finds. ASCII compares with a column of any collation.
     *
     * @param non-empty-list<string> $keys
     */
    private function deletionOf(array $keys): string
    {
        $table = $this->database->table();
        if (count($keys) === 1) {
            return "DELETE FROM $table WHERE id = ?";
        }
        if (!$this->database->isMySql()) {
            return "DELETE FROM $table WHERE id IN " . Span::marks($keys);
        }

        $list = implode(' UNION ALL ', array_fill(0, count($keys), 'SELECT CONVERT(? USING ascii) AS id'));

        return "DELETE t FROM ($list) k STRAIGHT_JOIN $table t FORCE INDEX (PRIMARY) ON t.id = k.id";
    }

    /** @param non-empty-list<list<int|string>> $rows */
    private function insertRows(array $rows): void
    {
        $this->database->execute(
            "INSERT INTO {$this->database->table()} (id, queue_hash, push, bytes, created_at) VALUES "
                . implode(', ', array_map(Span::marks(...), $rows)),
            array_merge(...$rows),
        );
    }

    /**
     * @param list<array<string, mixed>> $found
     *
     * @return list<Row> without those that were deleted meanwhile
     */
    private function withLongPushes(array $found): array
    {
        $long = array_filter($found, static fn (array $columns): bool => $columns['push'] === null);
        $pushes = array_column($this->selectByKeys('id, push', array_column($long, 'id')), 'push', 'id');

        $rows = [];
        foreach ($found as $columns) {
            $columns['push'] ??= $pushes[$columns['id']] ?? null;
            if ($columns['push'] !== null) {
                $rows[] = Row::of($columns);
            }
        }

        return $rows;
    }

    /**
     * @param list<string> $keys
     *
     * @return list<array<string, mixed>>
     */
    private function selectByKeys(string $columns, array $keys): array
    {
        $found = [];
        foreach (array_chunk($keys, self::KEYS_IN_STATEMENT) as $some) {
            $sql = "SELECT $columns FROM {$this->database->table()} WHERE id IN " . Span::marks($some);
            array_push($found, ...$this->database->select($sql, $some));
        }

        return $found;
    }
}
