<?php

declare(strict_types=1);

namespace Pogod\Outbox;

use Pogod\Pushes\Push;

/**
 * A push in the table. Times are unix milliseconds.
 *
 * @internal
 */
final class Row
{
    /** After so many milliseconds, a push that was refused for its own sake is tried again. A limit may have risen. */
    public const RETRY_AFTER = 60_000;

    /**
     * @param Push|null   $push    null: the column cannot be read
     * @param string|null $refusal why its last push was refused
     * @param int         $retryAt 0 unless the reason of that is in the push itself
     */
    public function __construct(
        public readonly string $key,
        public readonly ?Push $push,
        public readonly int $createdAt,
        public readonly ?string $refusal = null,
        public readonly int $retryAt = 0,
    ) {
    }

    /** @param array<string, mixed> $columns */
    public static function of(array $columns): self
    {
        $entry = json_decode((string) $columns['push'], true);
        $isPush = is_string($entry['queue'] ?? null) && is_string($entry['payload'] ?? null)
            && is_array($entry['options'] ?? null);
        $push = $isPush ? new Push($entry['queue'], $entry['payload'], $entry['options']) : null;

        return new self(
            $columns['id'],
            $push,
            (int) $columns['created_at'],
            $columns['refusal'],
            (int) $columns['retry_at'],
        );
    }

    public static function now(): int
    {
        return (int) (microtime(true) * 1000);
    }

    /** Stands for a queue in SQL, where a collation may take two names for one. */
    public static function hashOf(string $queue): string
    {
        return hash('xxh64', $queue);
    }

    /** Whether its last push has met a queue that was full or unknown. */
    public function waitsForQueue(): bool
    {
        return $this->refusal !== null && $this->retryAt === 0;
    }

    /** The push as it is to be made at a time: a delay counts from the dispatch. */
    public function pushAt(int $now): Push
    {
        // @mago-expect analysis:possible-method-access-on-null only a row that could be read is pushed
        return $this->push->after(($now - $this->createdAt) / 1000);
    }
}
