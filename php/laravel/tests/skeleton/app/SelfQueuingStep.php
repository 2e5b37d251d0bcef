<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldBeUniqueUntilProcessing;
use Illuminate\Support\Facades\Queue;

final class SelfQueuingStep extends Step implements ShouldBeUniqueUntilProcessing
{
    public function queue(): mixed
    {
        return Queue::push($this);
    }
}
