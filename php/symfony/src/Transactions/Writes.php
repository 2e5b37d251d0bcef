<?php

declare(strict_types=1);

namespace Pogod\Symfony\Transactions;

/**
 * Whether a connection has written since a step or its last transaction began. Without auto-commit, a transaction is
 * always open, so only this shows whether the step has committed its rows.
 *
 * @internal
 */
final class Writes
{
    public bool $arePending = false;
}
