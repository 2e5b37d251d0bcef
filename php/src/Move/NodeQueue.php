<?php

declare(strict_types=1);

namespace Pogod\Move;

use Generator;
use Pogod\Answers\Answer;
use Pogod\Answers\Code;
use Pogod\Answers\Limits;
use Pogod\Node\Gateway;
use Pogod\Pushes\NodeSender;
use RuntimeException;

/**
 * A queue of pogod, as a move needs it. A refusal that it does not return becomes a RuntimeException.
 *
 * @internal
 */
final class NodeQueue
{
    /** How long a call is repeated, as during the election of a leader. */
    private const PATIENCE = 20;

    public readonly QueuePause $pause;

    public function __construct(
        private readonly Gateway $node,
        public readonly string $name,
    ) {
        $this->pause = new QueuePause($node, $name);
    }

    /** @return array<string, mixed> as pogo_queue_status has them */
    public function figures(): array
    {
        return $this->node->figures($this->name, RuntimeException::class)[0];
    }

    /** The limit of a payload. Null: the queue does not exist before its first push. */
    public function mostBytes(): ?int
    {
        $figures = $this->figures();
        $exists = $figures['ready'] || $figures['max_payload_bytes'] > 0;

        return $exists ? min($figures['max_payload_bytes'] ?: PHP_INT_MAX, Limits::MOST_PAYLOAD_BYTES) : null;
    }

    /** A queue that does not exist yet is likely to get the limit of "default". */
    public function likelyMostBytes(): int
    {
        $default = new self($this->node, 'default');

        return $this->mostBytes() ?? $default->mostBytes() ?? Limits::MOST_PAYLOAD_BYTES;
    }

    /**
     * Pushes jobs in one commit, once for each token. The answer says "failed" if the outcome is still unknown.
     *
     * @param list<string>               $payloads
     * @param list<array<string, mixed>> $each     their options
     *
     * @mago-expect analysis:missing-return-statement the loop ends only by a return or a throw
     */
    public function push(array $payloads, array $each, Token $token): Answer
    {
        // No entry of `each` may have these.
        $shared = array_intersect_key($each[0] ?? [], array_flip(['failure_notice', 'default_timeout']));
        $each = array_map(static fn (array $own): array => array_diff_key($own, $shared), $each);
        $options = ['idempotency_key' => "pogod:move:$token->text", 'each' => $each] + $shared;
        $push = fn (): Answer => (new NodeSender($this->node))->pushMany($this->name, $payloads, $options);

        $inDoubt = null;
        for ($until = time() + self::PATIENCE;; usleep(250_000)) {
            $answer = Answer::to($push);
            $inDoubt = $answer->mayHaveTakenPlace() ? $answer : $inDoubt;
            if ($answer->isAccepted() || $answer->code === Code::FULL) { // the node looks for the key before that
                return $answer;
            }
            if ((!$answer->isWorthRepeating() && $answer->code !== Code::SHUTTING_DOWN) || time() >= $until) {
                return $inDoubt ?? $answer;
            }
        }
    }

    /** @return Generator<list<array<string, mixed>>> the jobs that wait, in pages; those of a page may be deleted */
    public function pages(): Generator
    {
        foreach (['ready', 'delayed'] as $state) {
            foreach ($this->node->pages($this->name, $state, Chunk::MOST_JOBS) as $page) {
                yield $page->expect("list $this->name", RuntimeException::class, Code::UNKNOWN_QUEUE)['jobs'] ?? [];
            }
        }
    }

    /** Whether a job of any queue has a parent. */
    public function isChild(string $queue, string $id): bool
    {
        return isset($this->read($queue, $id)['parent']);
    }

    /** @return array<string, mixed>|null a job that waits or runs */
    public function unfinished(string $id): ?array
    {
        $job = $this->read($this->name, $id);

        return $job !== null && $job['id'] === $id && !in_array($job['state'], ['failed', 'completed'], true)
            ? $job
            : null;
    }

    /**
     * @param array<string, mixed> $listed
     *
     * @return string|null its version, if a push may replace its payload
     */
    public static function versionOf(array $listed): ?string
    {
        return isset($listed['unique_key']) && empty($listed['history']) ? $listed['version'] ?? null : null;
    }

    /**
     * Deletes a job of any queue, unless it is gone. False: it has run meanwhile.
     *
     * @param string|null $version from versionOf(); a job that has got another payload since then stays
     */
    public function delete(string $queue, string $id, ?string $version): bool
    {
        $said = '';
        for ($until = time() + self::PATIENCE; time() < $until;) {
            $answer = $version === null
                ? new Answer($this->node->delete($queue, $id))
                : $this->node->deleteVersion($queue, $id, $version);
            if ($answer->isAccepted()) {
                return true;
            }

            $said = $answer->message;
            $job = $this->node->job($queue, $id);
            $now = $job->fields['version'] ?? $version;
            $newer = $version === null ? 0 : (int) $now <=> (int) $version; // by the payload's part; -1: the node lags
            if ($newer > 0 || ($job->says('gone') && ($version === null || $answer->says('gone')))) {
                return true;
            }
            if ($job->isAccepted() && $job->fields['state'] === 'completed') {
                return false;
            }
            if ($version === null || $now === $version || $newer < 0) {
                usleep(250_000);
            } else { // a delayed job has become ready
                $version = $now;
            }
        }

        throw new RuntimeException(rtrim("pogod could not delete job $id of $queue. $said"));
    }

    /** @return array<string, mixed>|null for a job that was retried, the new one */
    private function read(string $queue, string $id): ?array
    {
        $job = $this->node->job($queue, $id);

        return $job->lacksJob() ? null : $job->expect("read job $id of $queue", RuntimeException::class);
    }
}
