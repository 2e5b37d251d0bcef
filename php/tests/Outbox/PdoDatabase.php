<?php

declare(strict_types=1);

namespace Pogod\Tests\Outbox;

use Closure;
use PDO;
use PDOStatement;
use Pogod\Outbox\Database;

/** A connection without a framework. A test can act before any of its statements. */
final class PdoDatabase implements Database
{
    public readonly PDO $pdo;

    /** @var list<array{string, Closure}> */
    private array $hooks = [];

    public function __construct(string $dsn, private readonly string $name)
    {
        $this->pdo = new PDO($dsn, options: [PDO::ATTR_DEFAULT_FETCH_MODE => PDO::FETCH_ASSOC]);
    }

    public function createTable(): void
    {
        [$text, $collation] = $this->isMySql() ? ['longtext', 'collate utf8mb4_danish_ci'] : ['text', ''];
        $this->pdo->exec("create table {$this->table()} (id varchar(42) primary key, queue_hash varchar(16) not null, "
            . "push $text not null, bytes integer not null, created_at bigint not null, "
            . "retry_at bigint not null default 0, refusal text) $collation");
    }

    /** Calls $act once, when the next statement that begins so has run. */
    public function after(string $beginning, Closure $act): void
    {
        $this->hooks[] = [$beginning, $act];
    }

    public function name(): string
    {
        return $this->name;
    }

    public function table(): string
    {
        return self::TABLE;
    }

    public function pdo(): PDO
    {
        return $this->pdo;
    }

    public function isMySql(): bool
    {
        return $this->pdo->getAttribute(PDO::ATTR_DRIVER_NAME) === 'mysql';
    }

    public function inTransaction(): bool
    {
        return $this->pdo->inTransaction();
    }

    public function select(string $sql, array $values): array
    {
        $rows = $this->run($sql, $values)->fetchAll();
        $this->hasRun($sql);

        return $rows;
    }

    public function execute(string $sql, array $values): void
    {
        $this->run($sql, $values);
        $this->hasRun($sql);
    }

    private function run(string $sql, array $values): PDOStatement
    {
        $statement = $this->pdo->prepare($sql);
        foreach ($values as $i => $value) {
            $statement->bindValue($i + 1, $value, is_int($value) ? PDO::PARAM_INT : PDO::PARAM_STR);
        }
        $statement->execute();

        return $statement;
    }

    private function hasRun(string $sql): void
    {
        foreach ($this->hooks as $i => [$beginning, $act]) {
            if (str_starts_with($sql, $beginning)) {
                unset($this->hooks[$i]);
                $act();
            }
        }
    }
}
