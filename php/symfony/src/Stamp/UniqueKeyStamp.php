<?php

declare(strict_types=1);

namespace Pogod\Symfony\Stamp;

use Symfony\Component\Messenger\Exception\InvalidArgumentException;
use Symfony\Component\Messenger\Stamp\StampInterface;

/**
 * Signals find a message by this key. Until the message is handled or has failed, its transport takes no second one
 * with the key: dispatch() then returns the id of the first, and a DuplicateStamp.
 */
final class UniqueKeyStamp implements StampInterface
{
    /** @param string $key 1 to 256 bytes, such as "order:7" */
    public function __construct(public readonly string $key)
    {
        if ($key === '') {
            throw new InvalidArgumentException('A unique key must not be empty.');
        }
    }
}
