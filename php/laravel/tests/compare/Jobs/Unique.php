<?php

declare(strict_types=1);

namespace App\Compare\Jobs;

use Illuminate\Contracts\Queue\ShouldBeUnique;

class Unique extends Task implements ShouldBeUnique
{
    public function uniqueId(): string
    {
        return $this->name;
    }
}
