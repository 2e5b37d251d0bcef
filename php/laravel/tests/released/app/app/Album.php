<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldQueue;
use Pogod\Laravel\HasWorkflow;
use Pogod\Laravel\Reports;

class Album implements ShouldQueue
{
    use HasWorkflow;
    use Reports;

    public function __construct(public string $plan)
    {
    }

    public function middleware(): array
    {
        return [fn (self $job, callable $next) => $job->plan === 'skipped' || $next($job)];
    }

    public function handle(): void
    {
        $child = fn (string $plan) => $plan === 'early' ? new SecretAlbum($plan) : new self($plan);

        Story::runWorkflow($this, $this->plan, $child, $this->result(...));
    }
}
