<?php

declare(strict_types=1);

namespace App\Compare\Jobs;

use App\Compare\Record;
use Illuminate\Contracts\Queue\Interruptible;

/** Stops its service, and works until it hears of that. */
final class Patient extends Task implements Interruptible
{
    private ?int $signal = null;

    public function handle(): void
    {
        $this->act('stop');
        for ($deadline = time() + 25; $this->signal === null && time() < $deadline;) {
            usleep(5_000);
        }

        Record::value('interrupted by', $this->signal);
    }

    public function interrupted(int $signal): void
    {
        $this->signal = $signal;
    }
}
