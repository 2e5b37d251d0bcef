<?php

declare(strict_types=1);

namespace Pogod\Outbox;

/**
 * Some rows of the table, as a condition of SQL.
 *
 * @internal
 */
final class RowSet
{
    /**
     * @param list<int|string> $values   for the question marks
     * @param bool             $hasEnded all its rows are of transactions that have ended
     */
    private function __construct(
        public readonly string $sql,
        public readonly array $values,
        public readonly bool $hasEnded = false,
    ) {
    }

    public static function all(): self
    {
        return new self('1 = 1', []);
    }

    /** @param non-empty-list<string> $keys */
    public static function of(array $keys): self
    {
        return new self('id IN ' . self::marks($keys), $keys);
    }

    /** The rows of this process's last transaction. */
    public static function between(string $first, string $last): self
    {
        return new self('id BETWEEN ? AND ?', [$first, $last], hasEnded: true);
    }

    /** The rows that their own process is not about to push. Its clock may be ahead, so that is no upper bound. */
    public static function leftBehind(float $now): self
    {
        return new self('id NOT BETWEEN ? AND ?', [RowKeys::at($now - 1), RowKeys::at($now + 1)]);
    }

    public function after(string $key): self
    {
        return $this->and('id > ?', [$key]);
    }

    /** Without the rows that are to be tried again soon. A time further on comes from a clock that was ahead. */
    public function dueAt(int $milliseconds): self
    {
        return $this->and('retry_at NOT BETWEEN ? AND ?', [$milliseconds + 1, $milliseconds + 2 * Row::RETRY_AFTER]);
    }

    /** @param list<string> $hashes of queues, see Row::hashOf() */
    public function withoutQueues(array $hashes): self
    {
        return $hashes === [] ? $this : $this->and('queue_hash NOT IN ' . self::marks($hashes), $hashes);
    }

    /**
     * @param non-empty-list<mixed> $values
     *
     * @return string such as "(?, ?)"
     */
    public static function marks(array $values): string
    {
        return '(' . str_repeat('?, ', count($values) - 1) . '?)';
    }

    /** @param list<int|string> $values */
    private function and(string $sql, array $values): self
    {
        return new self("$this->sql AND $sql", [...$this->values, ...$values], $this->hasEnded);
    }
}
