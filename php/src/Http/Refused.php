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
    /**
     * @param int                  $index    of the payload to blame
     * @param bool                 $heldBack the feature level is too low
     * @param array<string, mixed> $problem  the node's document
     */
    public function __construct(
        string $message,
        int $code,
        public readonly int $status = 400,
        public readonly int $index = 0,
        public readonly bool $heldBack = false,
        private readonly array $problem = [],
    ) {
        parent::__construct($message, $code);
    }

    /** @return array<string, true> the further members of the native function's answer */
    public function marks(): array
    {
        return array_filter(['held_back' => $this->heldBack])
            + array_intersect_key(['not_accepted' => true, 'not_held' => true], $this->problem);
    }

    /** Every other node would say the same. */
    public function isFinal(): bool
    {
        return $this->heldBack || !in_array($this->status, [500, 503, 504], true);
    }

    /** It is in doubt only because its node knows nothing of the earlier tries. */
    public function isRepeatWithoutEffect(): bool
    {
        return isset($this->problem['repeat_did_nothing']);
    }

    public function mayHaveTakenPlace(): bool
    {
        return ($this->problem['outcome'] ?? null) !== 'nothing';
    }
}
