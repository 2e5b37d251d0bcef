<?php

declare(strict_types=1);

namespace Pogod\Laravel\Dispatch;

use Illuminate\Support\Str;
use Pogod\Answers\Code;
use Pogod\Answers\Limits;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\RawPayload;
use Pogod\Laravel\PogodException;

/**
 * Makes one decision for jobs that take several commits: all of them run, or none.
 *
 * Their payloads name a counter in pogod's store, which is set before the first commit and deleted after the last.
 * Whoever gives up on the bulk lowers the counter instead, and only one of the two can succeed. So a whole bulk leaves
 * nothing behind, and none of its jobs depends on a value that could expire.
 *
 * @internal
 */
final class Bulk
{
    public const KEY = 'pogodBulk';

    /** The counter of an open bulk. That of a dropped one is lower. */
    private const OPEN = -1;

    /** Seconds without a commit after which the PHP that pushes counts as dead. */
    private const PATIENCE = 30;

    /** Seconds for which a dropped bulk is remembered after its last job was due. */
    private const REMEMBER_FOR = 30 * 86400;

    /** @param int $seconds the counter's time to live, which begins anew after each commit */
    private function __construct(public readonly string $key, private readonly int $seconds)
    {
    }

    public static function open(int $longestDelay): self
    {
        $bulk = new self('pogod:bulk:' . Str::ulid(), (int) Limits::seconds($longestDelay + self::REMEMBER_FOR));
        Node::expect('open the bulk', Node::gateway()->kvSet($bulk->key, (string) self::OPEN, $bulk->seconds));

        return $bulk;
    }

    /** @param array<string, mixed> $payload */
    public static function of(array $payload): ?self
    {
        $mark = $payload[self::KEY] ?? null;

        return is_string($mark['key'] ?? null) && is_int($mark['seconds'] ?? null)
            ? new self($mark['key'], $mark['seconds'])
            : null;
    }

    public function mark(string $payload): string
    {
        return RawPayload::with($payload, self::KEY, ['key' => $this->key, 'seconds' => $this->seconds]);
    }

    /** Shows workers that this PHP lives. False: one of them has dropped the bulk already. */
    public function keepOpen(): bool
    {
        return Node::store()->extend($this->key, $this->seconds, (string) self::OPEN);
    }

    /**
     * Lets the jobs run, unless the bulk was dropped. Open means that the outcome is unknown.
     *
     * @throws PogodException if the bulk can never become whole
     */
    public function close(): BulkState
    {
        try {
            if (Node::store()->delete($this->key, (string) self::OPEN)) {
                return BulkState::Whole;
            }
        } catch (PogodException $e) {
            throw_unless($e->mayHaveTakenPlace(), $e);
        }

        return rescue($this->drop(...), BulkState::Open, report: false);
    }

    /** Returns Whole if that was decided first. */
    public function drop(): BulkState
    {
        // The limit refuses to begin at 0, so a counter that is gone does not come back.
        Node::store()->increment($this->key, -1, $this->seconds, self::OPEN - 1);

        return self::stateOf($this->read());
    }

    /** For a bulk of which no job was stored. */
    public function forget(): void
    {
        Node::store()->delete($this->key);
    }

    /** Drops a bulk whose PHP has been silent for too long. */
    public function check(): BulkState
    {
        $counter = $this->read();
        $state = self::stateOf($counter);
        $isAbandoned = $state === BulkState::Open && $this->seconds - $counter['expires_in'] > self::PATIENCE;

        return $isAbandoned ? $this->drop() : $state;
    }

    /** @return array<string, mixed> */
    private function read(): array
    {
        return Node::gateway()->kvGet($this->key)->expect('read the bulk', PogodException::class, Code::UNMET);
    }

    /** @param array<string, mixed> $counter */
    private static function stateOf(array $counter): BulkState
    {
        return match ($counter['value'] ?? null) {
            null => BulkState::Whole,
            (string) self::OPEN => BulkState::Open,
            default => BulkState::Dropped,
        };
    }
}
