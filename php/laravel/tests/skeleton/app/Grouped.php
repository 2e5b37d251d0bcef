<?php

declare(strict_types=1);

namespace App;

use Illuminate\Bus\Queueable;
use Illuminate\Contracts\Broadcasting\ShouldBroadcast;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Notifications\Notification;
use RuntimeException;

/** Serves as a job, a notification, a listener and an event. Its method names its group. */
final class Grouped extends Notification implements ShouldQueue, ShouldBroadcast
{
    use Queueable;

    public function __construct(private mixed $tenant = null)
    {
    }

    /** A listener is asked with the event. */
    public function messageGroup(?string $event = null): mixed
    {
        return $event ?? $this->tenant ?? throw new RuntimeException('There is no tenant.');
    }

    /** @return list<string> */
    public function via(): array
    {
        return ['mail', 'database'];
    }

    public function handle(): void
    {
    }
}
