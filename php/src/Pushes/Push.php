<?php

declare(strict_types=1);

namespace Pogod\Pushes;

use Closure;
use Pogod\Node\Answer;
use Pogod\Node\Delay;

/**
 * The arguments of a push that is not made at once.
 *
 * @internal
 */
final class Push
{
    /** Its option takes_key_from is from succeeding(), not from the application. */
    private bool $isSuccessor = false;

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

    /** The same push when it has waited for so many seconds. */
    public function after(float $seconds): self
    {
        return $this->with(Delay::shorten($this->options, $seconds));
    }

    /** The same push, which takes its key over if it is the successor of the running job. */
    public function succeeding(): self
    {
        $push = $this->with(Succession::complete($this->queue, $this->options));
        $push->isSuccessor = $this->isSuccessor || $push !== $this;

        return $push;
    }

    /** Undoes succeeding(). Null if that has changed nothing. */
    public function withoutSuccession(): ?self
    {
        $options = array_diff_key($this->options, ['takes_key_from' => true]);

        return $this->isSuccessor ? new self($this->queue, $this->payload, $options, $this->then) : null;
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

    /** @param array<string, mixed> $options */
    private function with(array $options): self
    {
        if ($options === $this->options) {
            return $this;
        }

        $push = new self($this->queue, $this->payload, $options, $this->then);
        $push->isSuccessor = $this->isSuccessor;

        return $push;
    }
}
