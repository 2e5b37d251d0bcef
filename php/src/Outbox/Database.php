<?php

declare(strict_types=1);

namespace Pogod\Outbox;

use PDO;

/**
 * The application's own connection to SQLite, MySQL, MariaDB or PostgreSQL.
 *
 * Every statement goes to the primary, never to a replica, and binds an int as an integer. Outside a transaction each
 * commits by itself. If the connection is lost, a later call makes a new one.
 *
 * @internal
 */
interface Database
{
    /** The name of the table, without a prefix. */
    public const TABLE = 'pogod_outbox';

    /** Names the outbox in pogod, as "connection/database". It must be the same on all machines. */
    public function name(): string;

    /** The table's name as SQL has it. */
    public function table(): string;

    /** True also for MariaDB. */
    public function isMySql(): bool;

    /** That of the primary. Null if the connection is not open, or is not made with PDO. */
    public function pdo(): ?PDO;

    /** It must not open a connection to find that out. */
    public function inTransaction(): bool;

    /**
     * @param list<int|string|null> $values for the question marks
     *
     * @return list<array<string, mixed>>
     */
    public function select(string $sql, array $values): array;

    /** @param list<int|string|null> $values for the question marks */
    public function execute(string $sql, array $values): void;
}
