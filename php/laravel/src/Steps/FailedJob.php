<?php

declare(strict_types=1);

namespace Pogod\Laravel\Steps;

use Illuminate\Support\Arr;
use Pogod\Laravel\Queue\FailedIndex;
use Pogod\Laravel\Queue\Group;
use Pogod\Laravel\Queue\Node;
use Pogod\Laravel\WithoutExtension;
use RuntimeException;

/**
 * A failed job with HasSteps, as pogod keeps it. Only the node can retry it with its steps. A copy of its payload,
 * which is how Laravel retries, would do them all again.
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
    public static function find(FailedIndex $index, string $queue, string $id): ?self
    {
        $listed = Node::status($queue)[0]['failed'] > 0 ? $index->find($id) : null;

        return $listed ? new self($queue, $listed) : null;
    }

    /** @throws RuntimeException if the payload is that of a failed job which has kept something */
    public static function refuseCopy(string $queue, string $payload): void
    {
        $job = json_decode($payload, true);
        if (!is_array($job) || !is_string($job['uuid'] ?? null) || !Stepped::isIn($job)) {
            return;
        }

        $failed = self::find(new FailedIndex($queue), $queue, $job['uuid'])?->listed;
        if (($failed['step_count'] ?? 0) > 0) {
            throw new RuntimeException(
                "A copy of the failed job {$failed['id']} would do its finished steps again. To keep them, run "
                    . "`pogod queue retry $queue {$failed['id']}`. Or run `queue:retry --from-start`.",
            );
        }
    }

    /** False if a listener of JobRetryRequested has changed the payload. */
    public function has(string $payload): bool
    {
        $read = fn (string $json): array => Arr::except(json_decode($json, true), Group::KEY);

        return $read($payload) === $read($this->listed['payload']);
    }

    public function retry(): void
    {
        $id = $this->listed['id'];

        $this->expect(WithoutExtension::client()?->retryFailed($this->queue, $id)
            ?? pogo_queue_retry_failed($this->queue, $id));
    }

    public function restart(): void
    {
        $id = $this->listed['id'];
        if (($this->listed['step_count'] ?? 0) === 0) {
            $this->retry(); // which an older node can do too

            return;
        }

        $this->expect(WithoutExtension::clientFor('pogo_queue_restart_failed')?->restartFailed($this->queue, $id)
            ?? pogo_queue_restart_failed($this->queue, $id));
    }

    /** If the job is gone, somebody else has retried or deleted it meanwhile. */
    private function expect(string $answer): void
    {
        if (!isset(json_decode($answer)->gone)) {
            Node::expect("retry job {$this->listed['id']}", $answer);
        }
    }
}
