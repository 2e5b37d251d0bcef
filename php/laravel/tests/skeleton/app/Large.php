<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldQueue;

/** Notes how many bytes have arrived. */
final class Large implements ShouldQueue
{
    public function __construct(private readonly string $data)
    {
    }

    public function handle(): void
    {
        file_put_contents(base_path('handled'), strlen($this->data) . "\n", FILE_APPEND);
    }
}
