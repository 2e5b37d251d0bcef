<?php

declare(strict_types=1);

namespace Pogod\Move;

use Closure;
use RuntimeException;

/**
 * A queue in a table of SQLite, MySQL, MariaDB or PostgreSQL. A job is parked or set aside by a new name in its column
 * for the queue, so no worker finds it. A receipt is a row with such a name too.
 *
 * Rows are changed by their ids. A search by the queue would lock ranges, and could deadlock with a worker.
 *
 * @internal
 */
abstract class SqlQueue implements OtherQueue
{
    private const PREFIX = 'pogod-move:';

    /** @var array<string, true> the queues that have one spelling */
    private array $checked = [];

    /**
     * @param string $table   as SQL has it
     * @param string $queue   the column of the queue
     * @param string $payload that of the payload
     * @param string $taken   that of the time at which a worker has taken the row
     * @param string $order   the order in which workers take rows
     */
    protected function __construct(
        protected readonly string $table,
        private readonly string $queue,
        private readonly string $payload,
        private readonly string $taken,
        private readonly string $order,
    ) {
    }

    /** @return array{string, int|string} the condition for a row that a worker holds, and its one value */
    abstract protected function held(): array;

    /** @return array{string, int|string} the same for a row that a worker has held for longer than it may */
    abstract protected function overdue(): array;

    /** @param array<string, mixed> $row */
    abstract protected function jobOf(array $row): MovedJob;

    /** @return array<string, int|string|null> without the id and the queue */
    abstract protected function rowOf(MovedJob $job): array;

    /**
     * It reads from the primary.
     *
     * @param list<int|string|null> $values
     *
     * @return list<array<string, mixed>>
     */
    abstract protected function select(string $sql, array $values): array;

    /**
     * @param list<int|string|null> $values
     *
     * @return int how many rows it has changed
     */
    abstract protected function execute(string $sql, array $values): int;

    /**
     * After an error it leaves no transaction open. SQLite keeps one whose commit has failed, and receipt() would then
     * find a receipt for jobs that were never stored.
     */
    abstract protected function transaction(Closure $work): void;

    public function queues(): array
    {
        $unparked = static fn (string $name): string => self::parts($name)[1];

        return array_values(array_unique(array_map($unparked, $this->names())));
    }

    public function obstacle(string $queue): ?string
    {
        return null;
    }

    public function countWaiting(string $queue): int
    {
        return $this->count($queue, "$this->taken IS NULL");
    }

    public function countRunning(string $queue): int
    {
        return $this->count($queue, ...$this->held());
    }

    public function countOverdue(string $queue): int
    {
        return $this->count($queue, ...$this->overdue());
    }

    public function releaseOverdue(string $queue): void
    {
        [$overdue, $value] = $this->overdue();
        while ($ids = $this->nextIds($overdue, [$queue, $value], 'id')) {
            $rows = self::among($ids) . " AND $overdue";
            $this->execute("UPDATE $this->table SET $this->taken = NULL WHERE $rows", [$value]);
        }
    }

    public function peek(string $queue): iterable
    {
        $this->checkSpelling($queue);
        $after = 0;
        while ($ids = $this->nextIds("$this->taken IS NULL AND id > ?", [$queue, $after], 'id')) {
            yield from $this->jobs(self::among($ids), []);
            $after = max($ids);
        }
    }

    public function parked(string $queue): ?Chunk
    {
        foreach ($this->names() as $name) {
            [$kind, $of] = self::parts($name);
            $jobs = $of === $queue && ctype_digit($kind[0] ?? '') ? $this->jobs("$this->queue = ?", [$name]) : [];
            if ($jobs !== []) {
                return new Chunk(new Token($kind), $jobs);
            }
        }

        return null;
    }

    /** The count of the UPDATE proves nothing: a framework repeats a statement whose answer was lost. */
    public function park(string $queue, Token $token, int $mostJobs): ?Chunk
    {
        $this->checkSpelling($queue);
        $free = "$this->taken IS NULL";
        $unparked = "$this->queue NOT LIKE '" . self::PREFIX . "%'";
        $name = self::name($token->text, $queue);

        // A worker may take some of these rows first, or all of them.
        while ($ids = array_slice($this->nextIds($free, [$queue], $this->order), 0, $mostJobs)) {
            $this->rename($name, self::among($ids) . " AND $unparked AND $free");
            if ($jobs = $this->jobs(self::among($ids) . " AND $this->queue = ?", [$name])) {
                return new Chunk($token, $jobs);
            }
        }

        return null;
    }

    public function finish(string $queue, Chunk $chunk, array $aside): void
    {
        $name = self::name($chunk->token->text, $queue);
        $rows = fn (array $jobs): string => self::among(array_column($jobs, 'id')) . " AND $this->queue = ?";

        if ($aside !== []) {
            $this->rename(self::name('aside', $queue), $rows($aside), $name);
        }
        $this->execute("DELETE FROM $this->table WHERE {$rows($chunk->jobs)}", [$name]);
    }

    public function putBack(string $queue): void
    {
        while ($ids = $this->nextIds('1 = 1', [self::name('aside', $queue)], 'id')) {
            $this->rename($queue, self::among($ids));
        }
    }

    /** The row of the receipt is there before the transaction, so that receipt() can wait for its lock. */
    public function write(string $queue, array $jobs, string $receipt, Closure $check): void
    {
        $name = self::name('receipt', $queue);
        $this->insert([$this->payload => ''] + $this->rowOf(new MovedJob(0, '{}', 0)), $name);
        $empty = self::among($this->nextIds('1 = 1', [$name], 'id')) . " AND $this->payload = ''";
        $check();

        $this->transaction(function () use ($queue, $jobs, $receipt, $empty): void {
            if ($this->execute("UPDATE $this->table SET $this->payload = ? WHERE $empty", [$receipt]) !== 1) {
                throw new RuntimeException("Another pogod:move writes to $queue.");
            }
            foreach ($jobs as $job) {
                $this->insert($this->rowOf($job), $queue);
            }
        });
    }

    /** The commit of a mover that was killed may be under way. The DELETE waits for it, or makes it impossible. */
    public function receipt(string $queue): ?string
    {
        $ids = $this->nextIds('1 = 1', [self::name('receipt', $queue)], 'id');
        if ($ids === []) {
            return null;
        }

        $this->execute("DELETE FROM $this->table WHERE " . self::among($ids) . " AND $this->payload = ''", []);
        $sql = "SELECT $this->payload FROM $this->table WHERE " . self::among($ids) . " AND $this->queue = ?";

        return $this->select($sql, [self::name('receipt', $queue)])[0][$this->payload] ?? null;
    }

    public function forgetReceipt(string $queue): void
    {
        $ids = $this->nextIds('1 = 1', [self::name('receipt', $queue)], 'id');
        $this->execute("DELETE FROM $this->table WHERE " . self::among($ids), []);
    }

    /** @return list<string> */
    private function names(): array
    {
        $rows = $this->select("SELECT DISTINCT $this->queue FROM $this->table", []);

        return array_map(strval(...), array_column($rows, $this->queue));
    }

    /** MySQL takes "Mail" and "mail" for one queue, but not in REPLACE(). */
    private function checkSpelling(string $queue): void
    {
        if (!isset($this->checked[$queue]) && $this->count($queue, "REPLACE($this->queue, ?, '') <> ''", $queue) > 0) {
            throw new RuntimeException("The table spells the queue $queue in several ways, and pogod tells these "
                . 'apart. Give them one spelling, in your code and in the table.');
        }
        $this->checked[$queue] = true;
    }

    private function count(string $queue, string $condition, int|string ...$values): int
    {
        $sql = "SELECT COUNT(*) AS n FROM $this->table WHERE $this->queue = ? AND $condition";

        return (int) $this->select($sql, [$queue, ...$values])[0]['n'];
    }

    /**
     * @param list<int|string> $values the queue, and those of the condition
     *
     * @return list<int> as many as a chunk may have
     */
    private function nextIds(string $condition, array $values, string $order): array
    {
        $rows = $this->select("SELECT id, LENGTH($this->payload) AS bytes FROM $this->table "
            . "WHERE $this->queue = ? AND $condition ORDER BY $order LIMIT " . Chunk::MOST_JOBS, $values);

        $ids = [];
        $bytes = 0;
        foreach ($rows as $row) {
            $bytes += $row['bytes'];
            if ($ids !== [] && $bytes > Chunk::MOST_BYTES) {
                break;
            }
            $ids[] = (int) $row['id'];
        }

        return $ids;
    }

    /**
     * @param list<int|string> $values
     *
     * @return list<MovedJob>
     */
    private function jobs(string $condition, array $values): array
    {
        $rows = $this->select("SELECT * FROM $this->table WHERE $condition ORDER BY $this->order", $values);

        return array_map($this->jobOf(...), $rows);
    }

    private function rename(string $name, string $condition, string ...$values): void
    {
        $this->execute("UPDATE $this->table SET $this->queue = ? WHERE $condition", [$name, ...$values]);
    }

    /** @param array<string, int|string|null> $row */
    private function insert(array $row, string $queue): void
    {
        $row[$this->queue] = $queue;
        $columns = implode(', ', array_keys($row));
        $marks = implode(', ', array_fill(0, count($row), '?'));
        $this->execute("INSERT INTO $this->table ($columns) VALUES ($marks)", array_values($row));
    }

    /** @param list<int> $ids */
    private static function among(array $ids): string
    {
        return 'id IN (' . (implode(', ', $ids) ?: 'NULL') . ')';
    }

    /** @param string $kind a token, "aside" or "receipt" */
    private static function name(string $kind, string $queue): string
    {
        return self::PREFIX . "$kind:$queue";
    }

    /** @return array{string, string} what name() has got; the kind of an ordinary queue is "" */
    private static function parts(string $name): array
    {
        // @mago-expect analysis:invalid-return-statement the sum has both parts
        return str_starts_with($name, self::PREFIX) ? array_slice(explode(':', $name, 3), 1) + ['', ''] : ['', $name];
    }
}
