<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldBeUnique;

class UniqueParcel extends Parcel implements ShouldBeUnique
{
    public function uniqueId(): string
    {
        return $this->name;
    }
}
