<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\Interruptible;
use Illuminate\Contracts\Queue\ShouldQueue;

/** A job that works until it hears of a stop, or the ledger has a gate. Only a newer Laravel can load it. */
final class Patient implements ShouldQueue, Interruptible
{
    private bool $stopped = false;

    public function handle(): void
    {
        Ledger::add('patient', 'began');
        while (!$this->stopped && !Ledger::of('gate')) {
            usleep(20_000);
        }
        Ledger::add('patient', 'ended');
    }

    public function interrupted(int $signal): void
    {
        $this->stopped = true;
        Ledger::add('signals', (string) $signal);
    }
}
