<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldQueue;

/** The job of the benchmark with --job-ms. */
final class Nap implements ShouldQueue
{
    public function __construct(private readonly int $milliseconds)
    {
    }

    public function handle(): void
    {
        usleep(1000 * $this->milliseconds);
    }
}
