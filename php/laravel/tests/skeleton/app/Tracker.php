<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldQueue;
use Pogod\Laravel\HasSteps;

/** A listener with steps. */
final class Tracker implements ShouldQueue
{
    use HasSteps;

    public function signalKey(Customer $customer): int
    {
        return $customer->id;
    }

    public function handle(Customer $customer): void
    {
        $this->step('greet', fn () => Ledger::add('tracker', "greeted $customer->id"));
        Ledger::add('tracker', $this->waitFor('answer'));
    }
}
