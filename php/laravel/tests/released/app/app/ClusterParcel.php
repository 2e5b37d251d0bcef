<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Cache\Repository;
use Illuminate\Support\Facades\Cache;

final class ClusterParcel extends UniqueParcel
{
    public function uniqueVia(): Repository
    {
        return Cache::store('pogod');
    }
}
