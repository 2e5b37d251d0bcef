<?php

declare(strict_types=1);

namespace App;

use Illuminate\Bus\Queueable;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Notifications\Notification;
use Pogod\Laravel\Reports;

/** It is its own channel. */
final class ExportNotice extends Notification implements ShouldQueue
{
    use Queueable;
    use Reports;

    /** @return list<string> */
    public function tags(): array
    {
        return ['handle:notice'];
    }

    /** @return list<string> */
    public function via(): array
    {
        return [self::class];
    }

    public function send(object $notifiable, self $notice): void
    {
        $notice->result('sent');
    }
}
