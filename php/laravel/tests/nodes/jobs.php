<?php

declare(strict_types=1);

namespace App\Nodes;

use App\Ledger;
use Illuminate\Bus\Queueable;
use Illuminate\Contracts\Queue\ShouldBeUnique;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Queue\Attributes\DebounceFor;
use Illuminate\Queue\InteractsWithQueue;
use Illuminate\Queue\Middleware\RateLimited;
use Illuminate\Queue\Middleware\WithoutOverlapping;

function node(): string
{
    return env('NODE');
}

function awaitLedger(string $name, int $entries = 1): void
{
    while (count(Ledger::of($name)) < $entries) {
        usleep(5000);
    }
}

/** Returns once that many processes have come here. */
function meet(string $name, int $processes): void
{
    Ledger::add($name, node());
    awaitLedger($name, $processes);
}

/** Notes the node on which it runs. */
abstract class Job implements ShouldQueue
{
    use InteractsWithQueue;
    use Queueable;

    public int $tries = 0;

    public function handle(): void
    {
        Ledger::add('ran', node());
        $this->work();
    }

    protected function work(): void
    {
    }
}

final class Unique extends Job implements ShouldBeUnique
{
    protected function work(): void
    {
        awaitLedger('gate');
    }
}

final class Limited extends Job
{
    public function middleware(): array
    {
        return [(new RateLimited('five'))->dontRelease()];
    }
}

#[DebounceFor(1)]
final class Debounced extends Job
{
}

/** Its lock never expires, and it is tried again without a delay. So only pogod decides when it starts. */
class Serial extends Job
{
    public function middleware(): array
    {
        return [(new WithoutOverlapping('one', releaseAfter: 0, expiresAfter: 0))->shared()];
    }

    protected function work(): void
    {
        Ledger::add('started', (string) hrtime(true));

        // The kernel is the witness: it frees this lock only when the job or its process has ended.
        $witness = fopen(realpath(storage_path('ledger')) . '.witness', 'ce');
        if (!flock($witness, LOCK_EX | LOCK_NB)) {
            Ledger::add('overlapped', node());
        }
        $this->hold();
    }

    protected function hold(): void
    {
        awaitLedger('gate');
        usleep(10_000);
    }
}

/** Holds the lock until it is killed. */
final class Holder extends Serial
{
    public int $tries = 1;

    protected function hold(): void
    {
        Ledger::add('holder', (string) getmypid());
        awaitLedger('the end of the world');
    }
}
