<?php

declare(strict_types=1);

namespace Pogod\Node;

/**
 * A way to the node. A call has the name of its native function without "pogo_", and answers and throws as that does.
 *
 * @internal
 */
interface Driver
{
    /** @param list<mixed> $arguments */
    public function call(string $name, array $arguments): string|int;
}
