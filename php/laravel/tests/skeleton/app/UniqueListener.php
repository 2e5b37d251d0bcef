<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldBeUnique;
use Illuminate\Contracts\Queue\ShouldQueue;

final class UniqueListener implements ShouldQueue, ShouldBeUnique
{
    public function handle(): void
    {
    }
}
