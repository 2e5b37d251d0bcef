<?php

declare(strict_types=1);

namespace App;

use Illuminate\Bus\Batchable;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Queue\InteractsWithQueue;

/** The child of the benchmark. A batch counts only jobs with these traits. */
final class EmptyChild implements ShouldQueue
{
    use Batchable;
    use InteractsWithQueue;

    public function handle(): void
    {
    }
}
