<?php

declare(strict_types=1);

namespace Pogod\Outbox;

use Exception;
use JsonException;
use PDO;
use Pogod\Answers\Answer;
use Pogod\Answers\Code;
use Pogod\Answers\Limits;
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
    public const KEYS_IN_STATEMENT = 500;

    /** A longer push is read by a statement of its own, so that no page fills PHP's memory. */
    private const SHORT_PUSH = 4096;

    private const ROWS_IN_INSERT = 100;
    private const LONGEST_REFUSAL = 1000;

    /** Of the pushes in one statement. Even quoted, they fit a max_allowed_packet of 1 MiB. A longer one goes alone. */
    private const BYTES_IN_INSERT = 480 << 10;

    /** The bytes of a statement beside its one push, at most. */
    private const AROUND_PUSH = 1024;

    public function __construct(private readonly Database $database)
    {
    }

    /** Why a push can be no row, or why no node would take it. Null if it may be written. */
    public function faultOf(Push $push): ?Answer
    {
        if (strlen($push->payload) > Limits::MOST_PAYLOAD_BYTES) {
            return new Answer(Code::TOO_LARGE, 'the payload is over 15 MiB');
        }
        if ($push->replaces()) {
            return Answer::invalid(
                'on_duplicate is not for an outbox: a row that is pushed late would replace a newer payload',
            );
        }

        try {
            $json = self::encode($push);
        } catch (JsonException) {
            return Answer::invalid('the payload is not UTF-8, or an option cannot be sent as JSON');
        }

        return strlen($json) > self::BYTES_IN_INSERT ? $this->faultOfSize($json) : null;
    }

    /** @param array<string, Push> $pushes by their keys */
    public function insert(array $pushes): void
    {
        $now = Row::now();
        $rows = [];
        $bytes = 0;
        foreach ($pushes as $key => $push) {
            $json = self::encode($push);
            $isFull = count($rows) === self::ROWS_IN_INSERT || $bytes + strlen($json) > self::BYTES_IN_INSERT;
            if ($isFull && $rows !== []) {
                $this->insertRows($rows);
                $rows = [];
                $bytes = 0;
            }

            $rows[] = [$key, Row::hashOf($push->queue), $json, strlen($json), $now];
            $bytes += strlen($json);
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
    public function page(RowSet $span): array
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

    /**
     * @param list<string> $keys
     *
     * @return list<Row> those that exist
     */
    public function rows(array $keys): array
    {
        return array_map(Row::of(...), $this->selectByKeys('id, push, created_at, retry_at, refusal', $keys));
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

    /** The row with the lowest key, without its push. */
    public function first(): ?Row
    {
        return $this->firstWhere('1 = 1', 1)[0] ?? null;
    }

    /** @return list<Row> the oldest rows that were refused, without their pushes */
    public function refused(int $most): array
    {
        return $this->firstWhere('refusal IS NOT NULL', $most);
    }

    /** @return list<Row> without their pushes */
    private function firstWhere(string $condition, int $most): array
    {
        return array_map(Row::of(...), $this->database->select(
            "SELECT id, NULL AS push, created_at, retry_at, refusal FROM {$this->database->table()} "
                . "WHERE $condition ORDER BY id LIMIT $most",
            [],
        ));
    }

    /** @throws JsonException */
    private static function encode(Push $push): string
    {
        return json_encode($push->entry(), JSON_UNESCAPED_SLASHES | JSON_THROW_ON_ERROR);
    }

    /** MySQL closes the connection at a statement that is too long, and the transaction is gone with it. */
    private function faultOfSize(string $json): ?Answer
    {
        try {
            $limit = $this->database->isMySql()
                ? $this->database->select('SELECT @@max_allowed_packet AS bytes', [])[0]['bytes']
                : INF;
        } catch (Exception $e) {
            return new Answer(Code::FAILED, "the outbox's database cannot be read: " . $e::class);
        }

        $pdo = $this->database->pdo();
        $isQuoted = $limit !== INF && $pdo?->getAttribute(PDO::ATTR_EMULATE_PREPARES);
        // @mago-expect analysis:possibly-false-argument MySQL's driver can quote
        $bytes = strlen($isQuoted ? $pdo->quote($json) : $json) + self::AROUND_PUSH;

        return $bytes > $limit
            ? new Answer(Code::TOO_LARGE, "its row needs $bytes bytes, and the database's max_allowed_packet is $limit")
            : null;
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
            return "DELETE FROM $table WHERE id IN " . RowSet::marks($keys);
        }

        $list = implode(' UNION ALL ', array_fill(0, count($keys), 'SELECT CONVERT(? USING ascii) AS id'));

        return "DELETE t FROM ($list) k STRAIGHT_JOIN $table t FORCE INDEX (PRIMARY) ON t.id = k.id";
    }

    /** @param non-empty-list<list<int|string>> $rows */
    private function insertRows(array $rows): void
    {
        $lastId = new LastInsertId($this->database);
        $this->database->execute(
            // @mago-expect analysis:invalid-argument no row is empty
            "INSERT INTO {$this->database->table()} (id, queue_hash, push, bytes, created_at) VALUES "
                . implode(', ', array_map(RowSet::marks(...), $rows)),
            array_merge(...$rows),
        );
        $lastId->restore();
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
            $sql = "SELECT $columns FROM {$this->database->table()} WHERE id IN " . RowSet::marks($some);
            array_push($found, ...$this->database->select($sql, $some));
        }

        return $found;
    }
}
