<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Broadcasting\ShouldBeUnique;
use Illuminate\Contracts\Broadcasting\ShouldBroadcast;

/** A unique broadcast. */
final class UniqueShipped implements ShouldBroadcast, ShouldBeUnique
{
    public function broadcastOn(): array
    {
        return ['orders'];
    }
}
