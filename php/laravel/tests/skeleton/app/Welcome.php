<?php

declare(strict_types=1);

namespace App;

use Illuminate\Notifications\Notification;
use Illuminate\Queue\SerializesModels;

/** Serves as a job, a notification and an event. */
final class Welcome extends Notification
{
    use SerializesModels;

    /** @param list<string> $labels for tags() */
    public function __construct(private mixed $whom, private array $labels = [])
    {
    }

    /** @return list<string> */
    public function tags(): array
    {
        return $this->labels;
    }
}
