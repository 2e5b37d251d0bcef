<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Broadcasting\ShouldBroadcast;

final class Shipped implements ShouldBroadcast
{
    public int $tries = 30;
    public int $backoff = 1;

    public function __construct(public int $order)
    {
    }

    public function broadcastOn(): array
    {
        return ['orders'];
    }

    public function broadcastWith(): array
    {
        return ['order' => $this->order];
    }
}
