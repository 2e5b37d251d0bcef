<?php

declare(strict_types=1);

namespace App\Compare\Jobs;

use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Queue\Attributes\Backoff;
use Illuminate\Queue\Attributes\Queue;
use Illuminate\Queue\Attributes\Tries;
use RuntimeException;

#[Tries(2), Backoff(0), Queue('high')]
final class WithAttributes implements ShouldQueue
{
    public function handle(): void
    {
        throw new RuntimeException('boom');
    }
}
