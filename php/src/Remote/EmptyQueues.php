<?php

declare(strict_types=1);

namespace Pogod\Remote;

use Pogod\Answers\Clock;
use Pogod\Http\QueueCalls;

/**
 * The queues in which a node has just found no job. That answers one question about each of them.
 *
 * @internal
 */
final class EmptyQueues
{
    /** In seconds. */
    private const FRESH_FOR = 0.05;

    private readonly float $foundAt;

    /** @param list<string> $queues */
    public function __construct(private array $queues = [])
    {
        $this->foundAt = Clock::now();
    }

    /**
     * Those of $asked that are more urgent than that one.
     *
     * @param list<string> $asked
     */
    public static function before(string $queue, array $asked): self
    {
        return new self(array_slice($asked, 0, (int) array_search($queue, $asked, true)));
    }

    /**
     * Removes a queue and the more urgent ones.
     *
     * @return list<string> that queue and the later ones; none if it was not here
     */
    public function pass(string $queue): array
    {
        $place = array_search($queue, $this->queues, true);
        $ahead = $place === false ? [] : array_slice($this->queues, $place);
        $this->queues = array_slice($ahead, 1);

        return $ahead;
    }

    public function isFresh(): bool
    {
        return Clock::now() - $this->foundAt < self::FRESH_FOR && QueueCalls::$pushedAt < $this->foundAt;
    }
}
