<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

/**
 * Plans a [budget.NAME] for each supervisor of Horizon that lends the processes of one queue to another.
 *
 * @internal
 */
final class Budgets
{
    /** @var array<array-key, int> the max_processes of each, by name */
    private array $sizes = [];

    /** @var array<array-key, string> by the name of a worker */
    private array $names = [];

    /**
     * @param array<array-key, Pool> $pools  by the names of their workers
     * @param array<array-key, int>  $shares by the same names: the processes that each brings
     */
    public function __construct(array $pools, array $shares)
    {
        $lenders = [];
        foreach ($pools as $worker => $pool) {
            if ($pool->supervisor->lends() && $pool->queues !== []) {
                $lenders[$pool->supervisor->name][$worker] = $pool->range($shares[$worker])['processes'];
            }
        }

        foreach ($lenders as $supervisor => $least) {
            $size = min(array_sum(array_intersect_key($shares, $least)), Pool::MOST_PROCESSES);
            if (count($least) > 1 && $size > array_sum($least)) {
                $this->names += array_fill_keys(array_keys($least), $this->add((string) $supervisor, $size));
            }
        }
    }

    /**
     * @param array<string, mixed> $keys of a [[worker]]
     * @return array<string, mixed> with its budget, if it has one, in place of max_processes
     */
    public function join(int|string $worker, array $keys): array
    {
        $name = $this->names[$worker] ?? null;

        return $name === null ? $keys : array_replace($keys, ['max_processes' => null, 'budget' => $name]);
    }

    /** @return list<string> */
    public function tables(): array
    {
        $table = fn (int|string $name, int $size): string => Plan::table("[budget.$name]", ['max_processes' => $size]);

        return array_map($table, array_keys($this->sizes), $this->sizes);
    }

    /** @return string its name, which is unique and needs no quotes */
    private function add(string $supervisor, int $size): string
    {
        $name = $stem = substr((string) preg_replace('/[^\w-]+|^$/', '-', $supervisor), 0, 120);
        for ($number = 2; isset($this->sizes[$name]); $number++) {
            $name = "$stem-$number";
        }
        $this->sizes[$name] = $size;

        return $name;
    }
}
