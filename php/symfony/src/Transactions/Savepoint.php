<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

/**
 * A statement that makes a savepoint, or rolls back to one.
 *
 * @internal
 */
final class Savepoint
{
    private const STATEMENT = '/^\s*(?:(ROLLBACK)\s+TO\s+(?:SAVEPOINT\s+)?|SAVEPOINT\s+)([^\s;]+)/i';

    private function __construct(public readonly string $name, public readonly bool $isRollback)
    {
    }

    /** Null for any other statement. */
    public static function in(string $sql): ?self
    {
        return preg_match(self::STATEMENT, $sql, $found) ? new self(strtolower($found[2]), $found[1] !== '') : null;
    }
}
