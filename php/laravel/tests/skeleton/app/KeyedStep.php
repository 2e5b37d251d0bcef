<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldBeUnique;

/** Unique among the jobs of its name. */
final class KeyedStep extends Step implements ShouldBeUnique
{
    public function uniqueId(): string
    {
        return $this->name;
    }
}
