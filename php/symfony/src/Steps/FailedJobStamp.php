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
    /** Its parent may retry the job too. The default is for a stamp that was stored without this. */
    public bool $isChild = false;

    public function __construct(public readonly string $queue, public readonly string $job, bool $isChild = false)
    {
        $this->isChild = $isChild;
    }

    /** @return array{queue: string, job: string, isChild?: true} unless it is a child's, just what 0.5 knows */
    public function __serialize(): array
    {
        return ['queue' => $this->queue, 'job' => $this->job] + ($this->isChild ? ['isChild' => true] : []);
    }
}
