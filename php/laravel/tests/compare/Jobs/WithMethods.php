<?php

declare(strict_types=1);

namespace App\Compare\Jobs;

final class WithMethods extends Task
{
    public function tries(): int
    {
        return 5;
    }

    /** @return list<int> */
    public function backoff(): array
    {
        return [0, 0, 900];
    }
}
