<?php

declare(strict_types=1);

namespace Pogod\Symfony\Stamp;

use Symfony\Component\Messenger\Stamp\StampInterface;

/** The groups of a queue take turns. With `group_concurrency = 1`, the messages of each are handled in order. */
final class GroupStamp implements StampInterface
{
    /** @param string $group up to 128 bytes, such as a tenant or an order */
    public function __construct(public readonly string $group)
    {
    }
}
