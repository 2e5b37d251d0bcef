<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldQueue;

/** Tells the benchmark when its handler has begun. */
final class Stopwatch implements ShouldQueue
{
    public function handle(): void
    {
        $now = hrtime(true);
        fwrite(stream_socket_client('udg://' . storage_path('stopwatch.sock')), (string) $now);
    }
}
