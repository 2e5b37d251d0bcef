<?php

declare(strict_types=1);

namespace Pogod\Symfony\Steps;

use Symfony\Component\Messenger\Stamp\StampInterface;

/**
 * On a message in a failure transport: the failed job that has its steps. Failure transports store this class's name.
 *
 * @internal
 */
final class FailedJobStamp implements StampInterface
{
    public function __construct(public readonly string $queue, public readonly string $job)
    {
    }
}
