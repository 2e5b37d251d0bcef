<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldQueue;

/** The job of the benchmark. */
final class Nothing implements ShouldQueue
{
    public function handle(): void
    {
    }
}
