<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

/**
 * Plans pogod-work.toml, from which `pogod work` runs the remote workers.
 *
 * @internal
 */
final class WorkFile
{
    public const NAME = 'pogod-work.toml';

    // The limits of one `pogod work`.
    private const MOST_WORKERS = 100;
    private const MOST_PROCESSES = 1024;
    private const MOST_QUEUES = 1024;
    private const MOST_QUEUES_OF_WORKER = 64;

    /** For an application without Horizon's pools. */
    public static function addDefault(Plan $plan): void
    {
        self::append($plan, self::worker('default', ['command' => 'php artisan queue:work', 'processes' => 1]));
        $plan->todo[] = 'One process runs queue:work, without options. Write yours in ' . self::NAME . '.';
    }

    /**
     * A pool that `pogod work` would refuse becomes a comment.
     *
     * @param array<array-key, Pool> $pools by unique names; each has queues and processes
     */
    public static function addPools(Plan $plan, array $pools, string $connection): void
    {
        $fitting = self::thatFit($pools);
        $shares = self::shares($plan, $fitting);
        $budgets = new Budgets($fitting, $shares);
        foreach ($budgets->tables() as $table) {
            self::append($plan, $table);
        }

        foreach ($pools as $name => $pool) {
            $keys = ['command' => $pool->command($connection), 'queues' => $pool->queues];
            $keys += $pool->range($shares[$name] ?? $pool->processes);
            $table = self::worker((string) $name, $budgets->join($name, $keys));
            if (!isset($fitting[$name])) {
                $table = '# ' . str_replace("\n", "\n# ", rtrim($table)) . "\n";
            }
            self::append($plan, $table . $pool->commentOnLost(['nice']));
        }

        if (count($fitting) < count($pools)) {
            $plan->urgent[] = 'Some workers are only comments in ' . self::NAME . '. A file may have '
                . self::MOST_WORKERS . ' workers and ' . self::MOST_QUEUES . ' queues, and a worker '
                . self::MOST_QUEUES_OF_WORKER . ' queues. Split them, and run each file with `pogod work --config`.';
        }
        if ($fitting === []) {
            self::addDefault($plan);
        }
    }

    public static function append(Plan $plan, string $lines): void
    {
        $plan->workToml = ($plan->workToml ?? Plan::stub(self::NAME)) . "\n$lines";
    }

    /**
     * @param array<array-key, Pool> $pools
     * @return array<array-key, Pool>
     */
    private static function thatFit(array $pools): array
    {
        $fitting = [];
        $queuesLeft = self::MOST_QUEUES;
        foreach ($pools as $name => $pool) {
            $queues = count($pool->queues);
            if (count($fitting) < self::MOST_WORKERS && $queues <= min($queuesLeft, self::MOST_QUEUES_OF_WORKER)) {
                $fitting[$name] = $pool;
                $queuesLeft -= $queues;
            }
        }

        return $fitting;
    }

    /**
     * If the pools want too many processes, each keeps one, and gets its part of the rest.
     *
     * @param array<array-key, Pool> $pools
     * @return array<array-key, int> the most processes of each
     */
    private static function shares(Plan $plan, array $pools): array
    {
        if (array_sum(array_column($pools, 'processes')) > self::MOST_PROCESSES) {
            $plan->checks[] = 'One `pogod work` runs at most ' . self::MOST_PROCESSES . ' processes, so the workers '
                . 'have fewer than under Horizon.';
        }

        $extras = array_map(fn (Pool $pool): int => min($pool->processes, self::MOST_PROCESSES) - 1, $pools);
        $wanted = max(1, array_sum($extras));
        $granted = min($wanted, self::MOST_PROCESSES - count($pools));

        return array_map(fn (int $extra): int => 1 + intdiv($extra * $granted, $wanted), $extras);
    }

    /** pogod would take a ${ for the beginning of a variable. */
    private static function worker(string $name, array $keys): string
    {
        return str_replace('${', '$${', Plan::table('[[worker]]', ['name' => $name] + $keys));
    }
}
