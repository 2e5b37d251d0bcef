<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldBeUnique;
use Illuminate\Support\Facades\Bus;
use Throwable;

/** A short unique job with one try. */
final class Errand extends Step implements ShouldBeUnique
{
    /** Dispatches a single job, a chain and a batch, as pages would. It notes the jobs that must then run. */
    public static function order(string $id): void
    {
        $ways = [
            "single $id" => [1, fn (array $jobs) => dispatch($jobs[0])],
            "chain $id" => [4, fn (array $jobs) => Bus::chain($jobs)->dispatch()],
            "batch $id" => [2, fn (array $jobs) => Bus::batch($jobs)->dispatch()],
        ];

        foreach ($ways as $name => [$count, $dispatch]) {
            $names = preg_filter('/^/', "$name ", range(1, $count));
            try {
                $dispatch(array_map(fn (string $name) => new self($name, tries: 1), $names));
                array_map(fn (string $name) => Ledger::add('ordered', $name), $names);
            } catch (Throwable $e) {
                Ledger::add('refused', $e->getMessage());
            }
        }
    }

    public function uniqueId(): string
    {
        return $this->name;
    }

    public function handle(): void
    {
        usleep(40_000);
        Ledger::add('ran', $this->name);
    }
}
