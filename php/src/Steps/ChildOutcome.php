<?php

declare(strict_types=1);

namespace Pogod\Steps;

/** How one child of all() has ended. */
final class ChildOutcome
{
    /**
     * @param 'completed'|'failed'|'cancelled' $state  a child that has expired has failed
     * @param mixed                            $result of a completed child
     * @param string|null                      $error  of a failed child: the class and the message of its exception, or
     *                                                 why pogod has failed it; at most 512 bytes
     * @param string|null                      $id     of its job; null if it has run without pogod, as is its queue
     */
    public function __construct(
        public readonly string $state,
        public readonly mixed $result = null,
        public readonly ?string $error = null,
        public readonly ?string $queue = null,
        public readonly ?string $id = null,
    ) {
    }

    /** Whether the child is done, and has its result. */
    public function isCompleted(): bool
    {
        return $this->state === 'completed';
    }
}
