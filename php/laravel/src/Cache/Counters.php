<?php

declare(strict_types=1);

namespace Pogod\Laravel\Cache;

use Closure;
use Pogod\Answers\Clock;
use Pogod\Answers\Code;
use Pogod\Answers\Limits;
use Pogod\Laravel\Node;
use Pogod\Laravel\PogodException;

/**
 * The counters of job limiters. Each is one value in pogod, whose time to live is the rest of its window.
 *
 * @internal
 */
final class Counters
{
    /** Seconds that a window must have left for a hit to be given back. In the next window it would be one too many. */
    private const MARGIN = 1.0;

    /** @param Closure(string): string $nameOf pogod's name for a key, with the prefix of the present tenant */
    public function __construct(private readonly Closure $nameOf)
    {
    }

    /** Counts hits, and returns their sum. The first one opens a window of that many seconds. */
    public function add(string $key, int $hits, float $seconds): int
    {
        return $seconds > 0 ? $this->increment($key, $hits, $seconds, null)['count'] : $hits;
    }

    /**
     * Counts one hit towards each limit, or towards none.
     *
     * @param list<array{string, int, float}> $limits each a key, the most hits, and the seconds of a window
     *
     * @return string|null the key of a limit that is reached
     */
    public function take(array $limits): ?string
    {
        $limits = array_filter($limits, static fn (array $limit): bool => $limit[2] > 0);

        // With several limits, a look comes first: it spares the writes of hits that would have to go back.
        foreach (count($limits) > 1 ? $limits : [] as [$key, $most]) {
            if ($this->count($key) >= $most) {
                return $key;
            }
        }

        $taken = [];
        foreach ($limits as [$key, $most, $seconds]) {
            $asked = Clock::now();
            $answer = $this->increment($key, 1, $seconds, $most);
            if (!$answer['ok']) {
                $this->giveBack($taken);

                return $key;
            }
            $taken[] = [$key, $asked + $answer['expires_in']];
        }

        return null;
    }

    public function count(string $key): int
    {
        return $this->look($key)['count'];
    }

    public function secondsLeft(string $key): int
    {
        return (int) ceil($this->look($key)['expires_in'] ?? 0);
    }

    public function clear(string $key): bool
    {
        return Node::store()->delete($this->name($key));
    }

    /** @param list<array{string, float}> $taken each a key, and when its window ends at the earliest */
    private function giveBack(array $taken): void
    {
        foreach ($taken as [$key, $end]) {
            if ($end - Clock::now() > self::MARGIN) {
                $this->increment($key, -1, self::MARGIN, null);
            }
        }
    }

    /**
     * A hit that is sure to be refused tells the count from the node's own copy. A read would ask another node.
     *
     * @return array<string, mixed>
     */
    private function look(string $key): array
    {
        return $this->increment($key, 1, self::MARGIN, PHP_INT_MIN);
    }

    /** @return array<string, mixed> */
    private function increment(string $key, int $by, float $seconds, ?int $most): array
    {
        return Node::gateway()->kvIncrement($this->name($key), $by, Limits::seconds($seconds), $most)
            ->expect("count a hit of [{$this->name($key)}]", PogodException::class, harmless: Code::UNMET);
    }

    private function name(string $key): string
    {
        return ($this->nameOf)("pogod:limit:$key");
    }
}
