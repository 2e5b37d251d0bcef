<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldQueue;
use Pogod\Laravel\HasSteps;

class Purchase implements ShouldQueue
{
    use HasSteps;

    public function __construct(public string $plan)
    {
    }

    public function signalKey(): string
    {
        return $this->plan;
    }

    public function handle(): void
    {
        Story::takeSteps($this, $this->plan);
    }
}
