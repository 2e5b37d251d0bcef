<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Http\Api;
use Pogod\Http\QueueCalls;
use Pogod\Node\Clock;

/**
 * A job that a node holds for this worker for five seconds.
 *
 * @internal
 */
final class Offer
{
    /** Seconds after which it is not accepted: a more urgent job may have come, or a pause. */
    public const OLD_AFTER = 1.0;

    /** Seconds for which it shows that the more urgent queues are empty. */
    private const FRESH_FOR = 0.05;

    private readonly float $madeAt;

    /** @param list<string> $passed the queues that were asked for before its own */
    private function __construct(
        public readonly string $queue,
        private readonly string $id,
        private readonly array $passed,
    ) {
        $this->madeAt = Clock::now();
    }

    /**
     * @param array<string, mixed> $said   the answer to a poll, or to a call that settles
     * @param list<string>         $queues that were asked for
     */
    public static function in(array $said, array $queues): ?self
    {
        if (!isset($said['offer'])) {
            return null;
        }
        ['queue' => $queue, 'id' => $id] = $said['offer'];

        return new self($queue, $id, array_slice($queues, 0, (int) array_search($queue, $queues, true)));
    }

    public function path(string $verb): string
    {
        return 'queues/' . Api::segment($this->queue) . '/offers/' . Api::segment($this->id) . "/$verb";
    }

    /** Whether a worker that asks for this queue is on its way to the offer, and in time. */
    public function isAheadOf(string $queue): bool
    {
        return in_array($queue, [...$this->passed, $this->queue], true)
            && Clock::now() - $this->madeAt < self::OLD_AFTER;
    }

    /** Whether the more urgent queues still count as empty. */
    public function isFresh(): bool
    {
        return Clock::now() - $this->madeAt < self::FRESH_FOR && QueueCalls::$pushedAt < $this->madeAt;
    }
}
