<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldBeUnique;

final class UniquePlayed extends Played implements ShouldBeUnique
{
    public function uniqueId(): string
    {
        return $this->plan['unique'];
    }
}
