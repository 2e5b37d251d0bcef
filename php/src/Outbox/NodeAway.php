<?php

declare(strict_types=1);

namespace Pogod\Outbox;

use RuntimeException;

/**
 * The node has not answered, or can take no push for now. The rows stay in the table. Its code is pogod's.
 *
 * @internal
 */
final class NodeAway extends RuntimeException
{
    public function __construct(public readonly string $why, int $code)
    {
        parent::__construct("The jobs of pogod's outbox wait in the database: $why", $code);
    }
}
