<?php

declare(strict_types=1);

namespace Pogod\Symfony\Children;

use Symfony\Component\Messenger\Stamp\NonSendableStampInterface;

/**
 * On a message while all() dispatches it. What a middleware dispatches meanwhile has none.
 *
 * @internal
 */
final class ChildStamp implements NonSendableStampInterface
{
    /** @param bool $isQueued false if it is to be handled at once */
    public function __construct(public readonly bool $isQueued)
    {
    }
}
