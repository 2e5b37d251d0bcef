<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Symfony\Component\Messenger\Stamp\StampInterface;

/**
 * How often a message with steps has gone to a failure transport. Transports store this class's name.
 *
 * @internal
 */
final class FailureCountStamp implements StampInterface
{
    public function __construct(public readonly int $count)
    {
    }
}
