<?php

declare(strict_types=1);

namespace Pogod\Tests\Workflows;

use Random\Randomizer;

/**
 * Makes workflows as data, which Player plays.
 *
 * A plan's path names its job in all attempts and retries, and is its handle. The path of a job that another one
 * dispatches begins with that one's, and a dot.
 */
final class Plans
{
    public const QUEUES = ['default', 'small'];

    private const GENERATIONS = 2;

    /** @var array<string, array> every plan that was made, by its path */
    public array $all = [];

    private string $root;

    public function __construct(private readonly Randomizer $random)
    {
    }

    public function root(string $path): array
    {
        $this->root = $path;

        return $this->job($path, 0, []);
    }

    /** A job that does nothing, and runs only if a lock is free. */
    public static function probe(string $path, ?string $unique = null, ?string $overlap = null): array
    {
        return compact('path', 'unique', 'overlap') + [
            'queue' => 'default', 'tries' => 1, 'yields' => true, 'skips' => null, 'moves' => [], 'next' => null,
        ];
    }

    /** @param array{timeouts?: int, isChild?: bool, isChained?: bool} $above what the jobs above it mean for it */
    private function job(string $path, int $generation, array $above): array
    {
        $above += ['timeouts' => 0, 'isChild' => false, 'isChained' => false];
        $moves = [];
        for ($left = $this->random->getInt($generation === 0 ? 1 : 0, 3); $left > 0; $left--) {
            $moves[] = $this->move("$path." . count($moves), $generation, $above);
        }
        $hasNext = $generation === 0 && $this->oneIn(6);

        return $this->all[$path] = $above + [
            'path' => $path,
            'queue' => $this->oneOf('default', 'default', 'small'),
            'tries' => $this->random->getInt(1, 3),
            'unique' => $this->oneIn(5) ? $path : null,
            'overlap' => $this->oneIn(4) ? $this->root : null,
            'yields' => array_diff(array_column($moves, 'do'), ['work', 'throw']) === [] && $this->oneIn(2),
            'skips' => $this->oneIn(25) ? 'always' : $this->oneOf('halfway', null, null, null),
            'moves' => $moves,
            'next' => $hasNext ? $this->follower("$path.next", ['isChained' => true] + $above) : null,
        ];
    }

    private function move(string $path, int $generation, array $above): array
    {
        $kinds = ['step', 'step', 'try', 'try', 'fall back', 'fall back', 'sleep', 'wait', 'work', 'throw', 'service'];
        $parental = array_fill(0, [6, 1, 0][$generation], 'all');
        $kind = $this->oneOf(...$kinds, ...$parental);

        return ['do' => $kind] + match ($kind) {
            'step' => [
                'fails' => $this->oneOf(0, 0, 0, 1, 3),
                'sends' => $this->oneIn(6) ? $this->follower("{$path}sent", $above) : null,
            ],
            'fall back' => [
                'fails' => $this->oneOf(0, 1, 1, 2, 3),
                'fallback' => ['fails' => $this->oneOf(0, 0, 1, 3)],
                'then' => $this->oneOf('goes on', 'goes on', 'calls again', 'rethrows'),
            ],
            'try' => [
                'fails' => $this->oneOf(0, 1, 2, 2, 4),
                'tries' => $this->random->getInt(1, 3),
                'catches' => !$this->oneIn(3),
                'tidies' => $this->oneIn(2),
            ],
            'sleep', 'work' => ['seconds' => $this->oneOf(0.01, 0.05, 0.3)],
            'wait' => ['seconds' => $this->oneOf(null, 0.05, 0.5)],
            'throw' => ['fails' => $this->oneOf(1, 2, 3)],
            'service' => [
                'calls' => $this->oneOf('step', 'step', 'sleep', 'wait'),
                'isInStep' => $this->oneIn(2),
                'catches' => !$this->oneIn(5),
            ],
            'all' => $this->children($path, $generation, $above),
        };
    }

    private function children(string $path, int $generation, array $above): array
    {
        $seconds = $this->oneOf(null, null, null, 0.2, 0.6);
        $above = ['isChild' => true, 'timeouts' => $above['timeouts'] + ($seconds === null ? 0 : 1)] + $above;

        $children = [];
        foreach (array_slice(['a', 'b', 'c'], 0, $this->random->getInt(1, 3)) as $key) {
            $children[$key] = $this->job("$path$key", $generation + 1, $above);
        }

        return compact('seconds', 'children') + ['catches' => $this->oneIn(4), 'tidies' => $this->oneIn(2)];
    }

    private function follower(string $path, array $above): array
    {
        $plan = $this->job($path, self::GENERATIONS, ['isChild' => false] + $above);

        return $this->all[$path] = ['unique' => null] + $plan;
    }

    private function oneIn(int $n): bool
    {
        return $this->random->getInt(1, $n) === 1;
    }

    private function oneOf(mixed ...$choices): mixed
    {
        return $choices[$this->random->getInt(0, count($choices) - 1)];
    }
}
