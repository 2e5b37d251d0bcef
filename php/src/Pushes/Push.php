<?php

declare(strict_types=1);

namespace Pogod\Pushes;

use Closure;

/**
 * The arguments of a push that is not made at once.
 *
 * @internal
 */
final class Push
{
    /**
     * @param array<string, mixed>         $options as for pogo_queue_push_with
     * @param (Closure(Answer): void)|null $then    gets the answer, if a Block has held the push
     */
    public function __construct(
        public readonly string $queue,
        public readonly string $payload,
        public readonly array $options = [],
        public readonly ?Closure $then = null,
    ) {
    }

    /** @return array{queue: string, payload: string, options: array<string, mixed>} as pogo_queue_push_each takes it */
    public function entry(): array
    {
        return ['queue' => $this->queue, 'payload' => $this->payload, 'options' => $this->options];
    }

    /** Names the job and its queue, for a message. */
    public function describe(): string
    {
        $name = $this->options['name'] ?? null;

        return (is_string($name) ? $name : 'a job') . " to \"$this->queue\"";
    }
}
