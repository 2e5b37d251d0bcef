<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Support\Arr;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\Group;
use Pogod\Laravel\Payload\Stepped;
use RuntimeException;

/**
 * A failed job, as pogod keeps it. Only the node can retry it with its steps and its parent. A copy of its payload,
 * which is how Laravel retries, has neither.
 *
 * @internal
 */
final class FailedJob
{
    /** @param array<string, mixed> $listed */
    private function __construct(private readonly string $queue, private readonly array $listed)
    {
    }

    /** @param string $id pogod's, or the UUID */
    public static function find(string $queue, string $id): ?self
    {
        $listed = FailedIndex::find($id, $queue);

        return $listed ? new self($queue, $listed) : null;
    }

    /**
     * @param array<mixed> $job a decoded payload
     *
     * @throws RuntimeException if it is that of a failed job which has kept something
     */
    public static function refuseCopy(string $queue, array $job): void
    {
        if (!is_string($job['uuid'] ?? null) || !Stepped::isIn($job)) {
            return;
        }

        $failed = self::find($queue, $job['uuid']);
        if ($failed !== null && $failed->hasSteps()) {
            $id = $failed->listed['id'];

            throw new RuntimeException(
                "A copy of the failed job $id would do its finished steps again. To keep them, run "
                    . "`pogod queue retry $queue $id`. Or run `queue:retry --from-start`.",
            );
        }
    }

    /** False if a listener of JobRetryRequested has changed the payload. */
    public function has(string $payload): bool
    {
        $read = fn (string $json): array => Arr::except(json_decode($json, true), Group::KEY);

        return $read($payload) === $read($this->listed['payload']);
    }

    /** Whether it is a child whose parent has gone on without it, or is gone. */
    public function isHandled(): bool
    {
        return isset($this->listed['handled']);
    }

    public function hasSteps(): bool
    {
        return ($this->listed['step_count'] ?? 0) > 0;
    }

    /** If the job is gone, somebody else has retried or deleted it meanwhile. */
    public function retry(bool $fromStart): void
    {
        $answer = $fromStart
            ? Node::gateway()->restartFailed($this->queue, $this->listed['id'])
            : Node::gateway()->retryFailed($this->queue, $this->listed['id']);

        if (!$answer->says('gone')) {
            Node::expect("retry job {$this->listed['id']}", $answer);
        }
    }
}
