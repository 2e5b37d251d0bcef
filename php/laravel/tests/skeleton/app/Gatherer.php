<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Support\Collection;
use Illuminate\Support\Facades\Bus;
use Pogod\Laravel\HasWorkflow;

/** The parent of the benchmark. It notes when all its children have ended, and the memory of each attempt. */
final class Gatherer implements ShouldQueue
{
    use HasWorkflow;

    public function __construct(private string $run, private int $count, private bool $usesBatch)
    {
    }

    public function handle(): void
    {
        memory_reset_peak_usage();
        $before = memory_get_usage();
        $run = $this->run;
        $end = static fn () => Ledger::add("$run end", (string) hrtime(true));

        try {
            if ($this->usesBatch) {
                Bus::batch($this->children())->then($end)->dispatch();
            } else {
                $this->all('children', $this->children(...));
                $end();
            }
        } finally {
            Ledger::add("$run bytes", (string) (memory_get_peak_usage() - $before));
        }
    }

    private function children(): Collection
    {
        return Collection::times($this->count, static fn (): EmptyChild => new EmptyChild());
    }
}
