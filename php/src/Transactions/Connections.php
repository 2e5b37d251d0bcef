<?php

declare(strict_types=1);

namespace Pogod\Transactions;

/**
 * A framework's database connections.
 *
 * @internal
 */
interface Connections
{
    /**
     * It also asks each connection itself, because a framework's count is wrong after a failed commit. It opens none.
     * It closes one that is lost, unless the framework counts a transaction on it.
     *
     * @return array<string, positive-int> how many transactions are open, for each connection that has one
     */
    public function depths(): array;

    /** Leaves only so many transactions open. If that fails, it closes the connection. */
    public function rollBack(string $name, int $depth): void;
}
