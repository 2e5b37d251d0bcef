<?php

declare(strict_types=1);

namespace Pogod\Http;

use RuntimeException;

/**
 * A call is refused, with the code and the message that the native function gives.
 *
 * @internal
 */
final class Refused extends RuntimeException
{
    public readonly bool $heldBack;

    /** Of the payload to blame. */
    public readonly int $index;

    /** @param array<string, mixed> $problem the node's document */
    public function __construct(
        string $message,
        int $code,
        public readonly int $status = 400,
        private readonly array $problem = [],
    ) {
        parent::__construct($message, $code);
        $this->heldBack = isset($problem['held_back']);
        $this->index = (int) ($problem['index'] ?? 0);
    }

    /** @return array<string, true> the further members of the native function's answer */
    public function marks(): array
    {
        return array_intersect_key(['held_back' => true, 'not_accepted' => true, 'not_held' => true], $this->problem);
    }

    /** Every other node would say the same. */
    public function isFinal(): bool
    {
        return $this->heldBack || !in_array($this->status, [500, 503, 504], true);
    }

    public function mayHaveTakenPlace(): bool
    {
        return !$this->isFinal() && ($this->problem['outcome'] ?? null) !== 'nothing';
    }
}
