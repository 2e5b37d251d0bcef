<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Queue\InteractsWithQueue;

/** A job that notes when it began, in which release, and from which kind of queue. */
final class Stamp implements ShouldQueue
{
    use InteractsWithQueue;

    public function __construct(public string $name, public float $seconds = 0)
    {
    }

    public function handle(): void
    {
        $run = ['at' => microtime(true), 'release' => (int) basename(base_path()), 'job' => class_basename($this->job)];
        usleep((int) ($this->seconds * 1e6));
        Ledger::add($this->name, json_encode($run));
    }
}
