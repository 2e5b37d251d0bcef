<?php

declare(strict_types=1);

namespace Pogod\Symfony\Stamp;

use Symfony\Component\Messenger\Stamp\StampInterface;

/** Within a queue, messages of a larger priority go first. */
final class PriorityStamp implements StampInterface
{
    /** @param int $priority 0 to 9; a message without the stamp has 4 */
    public function __construct(public readonly int $priority)
    {
    }
}
