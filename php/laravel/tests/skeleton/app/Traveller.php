<?php

declare(strict_types=1);

namespace App;

use Illuminate\Bus\Batchable;
use Illuminate\Bus\Queueable;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Queue\InteractsWithQueue;

/** Notes in the ledger which driver has run it, or that it has run too early. */
final class Traveller implements ShouldQueue
{
    use Batchable;
    use InteractsWithQueue;
    use Queueable;

    public int $tries = 5;

    public function __construct(public string $name, public int $notBefore = 0, public string $luggage = '')
    {
    }

    public function handle(): void
    {
        usleep(2000);
        Ledger::add($this->name, time() < $this->notBefore ? 'early' : class_basename($this->job));
    }
}
