<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldQueue;

/** A job that only carries a text. */
final class Ballast implements ShouldQueue
{
    public function __construct(public readonly string $text)
    {
    }

    public function handle(): void
    {
    }
}
