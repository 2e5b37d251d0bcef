<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Symfony\Component\Messenger\Stamp\StampInterface;

/**
 * On a message in a failure transport: the failed job with its steps or its handle. Transports store this class's name.
 *
 * @internal
 */
final class FailedJobStamp implements StampInterface
{
    public function __construct(public readonly string $queue, public readonly string $job)
    {
    }
}
