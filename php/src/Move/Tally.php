<?php

declare(strict_types=1);

namespace Pogod\Move;

/**
 * What has become of the jobs of one queue.
 *
 * @internal
 */
final class Tally
{
    private const MOST_REASONS = 20;
    private const MOST_NAMES = 5;

    public int $moved = 0;

    /** Jobs that the workers of the old place held at the last look. */
    public int $running = 0;

    /** Jobs that such a worker had held for longer than it may. */
    public int $overdue = 0;

    /** Jobs that could move, but still waited at the last look. */
    public int $left = 0;

    /** Jobs that ran in pogod although they had been written to the other queue. */
    public int $doubled = 0;

    /** @var array<string, array{count: int, names: list<string>}> the jobs that stay, by their reason */
    public array $staying = [];

    /** @var array<array-key, float> by the unique key of a retry that has gone out: when a successor may be due */
    public array $earliest = [];

    public function stays(string $reason, ?string $name = null, int $count = 1): void
    {
        if (!isset($this->staying[$reason]) && count($this->staying) >= self::MOST_REASONS) {
            $reason = 'for other reasons';
        }

        $group = &$this->staying[$reason];
        $group ??= ['count' => 0, 'names' => []];
        $group['count'] += $count;
        if ($name !== null && count($group['names']) < self::MOST_NAMES && !in_array($name, $group['names'], true)) {
            $group['names'][] = $name;
        }
    }

    public function countStaying(): int
    {
        return array_sum(array_column($this->staying, 'count'));
    }
}
