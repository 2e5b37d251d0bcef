<?php

declare(strict_types=1);

namespace Pogod;

use JsonSerializable;
use ValueError;

/** How far a job has come. */
final class Progress implements JsonSerializable
{
    private const MOST_MESSAGE_BYTES = 1024;

    /**
     * @param int|float|null $total null if the job does not know it
     *
     * @throws ValueError for a number that is below 0 or not finite, or a message of over 1,024 bytes
     */
    public function __construct(
        public readonly int|float $done,
        public readonly int|float|null $total = null,
        public readonly string $message = '',
    ) {
        if (!is_finite($done + $total) || min($done, $total ?? 0) < 0) {
            throw new ValueError("a progress needs finite numbers from 0 on, not $done of " . ($total ?? 'null'));
        }
        if (strlen($message) > self::MOST_MESSAGE_BYTES) {
            throw new ValueError('the message of a progress has ' . strlen($message) . ' bytes, and may have 1,024');
        }
    }

    /** From 0 to 100, rounded down. Null without a total. */
    public function percent(): ?int
    {
        if ($this->total === null) {
            return null;
        }

        return $this->done >= $this->total ? 100 : (int) min(99, $this->done * 100 / $this->total);
    }

    /**
     * What a page may send to a browser.
     *
     * @return array{done: int|float, total: int|float|null, message: string, percent: int|null}
     */
    public function jsonSerialize(): array
    {
        // @mago-expect analysis:invalid-return-statement the properties are the other keys
        return get_object_vars($this) + ['percent' => $this->percent()];
    }
}
