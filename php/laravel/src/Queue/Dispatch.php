<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Closure;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\Steps\Key;
use Pogod\Node\Answer;
use Pogod\Pushes\Push;

/**
 * A job on its way through an outbox or a block, with its lock and Laravel's events.
 *
 * @internal
 */
final class Dispatch
{
    /** Its signalKey(). */
    public readonly ?string $key;

    /**
     * @param array<string, mixed>  $options  of its push
     * @param Closure(): void       $queueing raises JobQueueing
     * @param Closure(string): void $queued   raises JobQueued with an id
     */
    public function __construct(
        public readonly string $queue,
        private readonly string $payload,
        private readonly array $options,
        public readonly DispatchLock $lock,
        public readonly Closure $queueing,
        public readonly Closure $queued,
    ) {
        $this->key = Key::in($payload);
    }

    public function push(): Push
    {
        $options = $this->options + array_filter(['unique_key' => $this->key]);

        return new Push($this->queue, $this->payload, $options, $this->settle(...));
    }

    public function name(): string
    {
        return $this->options['name'] ?? 'A job';
    }

    /** Takes the answer to its push. */
    public function settle(Answer $answer): void
    {
        if (!$answer->isAccepted()) {
            $answer->mayHaveTakenPlace() ? $this->lock->doubt() : $this->lock->free();

            return;
        }

        // Another job may have its key, and then none would free the lock. In doubt it is freed now.
        $mayBeDropped = $answer->isDuplicate || ($answer->id === '' && $this->key !== null);
        $mayBeDropped ? $this->lock->free() : $this->lock->keep();
        ($this->queued)($answer->id);
    }

    public function refusal(Answer $answer): PogodException
    {
        return Node::refusal($this->push(), $answer);
    }
}
