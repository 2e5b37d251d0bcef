<?php

declare(strict_types=1);

namespace Pogod\Attempts;

/**
 * A job as a worker has got it.
 *
 * @internal
 */
final class Delivery
{
    /** Null for a job that was only listed. */
    public readonly ?string $id;

    public readonly string $job;
    public readonly string $queue;
    public readonly string $payload;
    public readonly int $attempts;
    public readonly string $group;

    /** The node has made this job of one that had ended. */
    public readonly bool $isRetried;

    /** A parent may wait for its outcome, so no copy can stand for it. */
    public readonly bool $isChild;

    /** The seconds of this attempt, if its worker must keep that time. Null: the node does. */
    public readonly ?float $timeout;

    /** @var array{attempts: int, reason: string}|null the crashes and time-outs just before this attempt */
    public readonly ?array $unfinished;

    /** @var list<array{outcome: string, reason: string}> how the job's last attempts have ended, the oldest first */
    public readonly array $earlier;

    /** @param array<string, mixed> $message as pogo_queue_reserve has it */
    public function __construct(array $message, public readonly Attempt $attempt)
    {
        $this->id = $message['id'];
        $this->job = $message['job'];
        $this->queue = $message['queue'];
        $this->payload = $message['payload'];
        $this->attempts = $message['attempts'];
        $this->group = $message['group'] ?? '';
        $this->isRetried = $message['retried'] ?? false;
        $this->isChild = $message['child'] ?? false;
        $this->timeout = $message['timeout'] ?? null;
        $this->unfinished = $message['unfinished'] ?? null;
        $this->earlier = $message['earlier'] ?? [];
    }
}
