<?php

declare(strict_types=1);

namespace Pogod\Outbox;

use PDO;

/**
 * SQLite's last_insert_rowid() follows every insert. A dispatch may come between the application's insert and its read
 * of that id, as from a listener of queries. Its model would then get the id of the outbox's row.
 *
 * @internal
 */
final class LastInsertId
{
    private readonly ?PDO $pdo;

    /** 0: there is none to restore. */
    private readonly int $id;

    public function __construct(private readonly Database $database)
    {
        $this->pdo = $database->pdo();
        $isSqlite = $this->pdo?->getAttribute(PDO::ATTR_DRIVER_NAME) === 'sqlite';
        // @mago-expect analysis:possible-method-access-on-null the test with ?-> has ruled out null
        $this->id = $isSqlite ? (int) $this->pdo->lastInsertId() : 0;
    }

    /** Only an insert sets the id, and its rollback does not set it back. No listener sees these statements. */
    public function restore(): void
    {
        // @mago-expect analysis:possible-method-access-on-null(4) without a PDO, the id is 0
        if ($this->id === 0 || $this->id === (int) $this->pdo->lastInsertId()) {
            return;
        }

        $this->pdo->exec('SAVEPOINT pogod_last_id');
        try {
            $this->pdo->exec("REPLACE INTO {$this->database->table()} (rowid, id, queue_hash, push, bytes, created_at) "
                . "VALUES ($this->id, '', '', '', 0, 0)");
        } finally {
            $this->pdo->exec('ROLLBACK TO pogod_last_id; RELEASE pogod_last_id');
        }
    }
}
