<?php

declare(strict_types=1);

namespace Pogod\Symfony\Stamp;

use Symfony\Component\Messenger\Stamp\NonSendableStampInterface;

/** On what `dispatch()` returns: the message is a row in the outbox of this connection, so it has no id yet. */
final class OutboxStamp implements NonSendableStampInterface
{
    /** @param string $connection Doctrine's name for it */
    public function __construct(public readonly string $connection)
    {
    }
}
