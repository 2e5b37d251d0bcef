<?php

declare(strict_types=1);

namespace App;

use Closure;
use Illuminate\Bus\Queueable;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Queue\Middleware\WithoutOverlapping;
use Pogod\Laravel\Framework\Caller;
use Pogod\Laravel\HasWorkflow;
use Pogod\Laravel\Pogod;
use Pogod\Laravel\Reports;
use Pogod\Tests\Workflows\Player;

/** The job of the random test of workflows. */
class Played implements ShouldQueue
{
    use HasWorkflow;
    use Queueable;
    use Reports;

    public int $tries;

    final public function __construct(public array $plan)
    {
        $this->tries = $plan['tries'];
        $this->onQueue($plan['queue'])->chain($plan['next'] ? [self::of($plan['next'])] : []);
        Pogod::track($this, $plan['path']);
    }

    public static function of(array $plan): self
    {
        return $plan['unique'] === null ? new self($plan) : new UniquePlayed($plan);
    }

    public function middleware(): array
    {
        require_once base_path('Player.php');

        $overlap = (new WithoutOverlapping($this->plan['overlap'], $this->plan['yields'] ? null : 0))->shared();
        $skip = fn (self $job, Closure $next): mixed =>
            Player::isSkipped($this->plan, $this->job->getJobId()) ? null : $next($job);

        return $this->plan['overlap'] === null ? [$skip] : [$overlap, $skip];
    }

    public function handle(): void
    {
        $serve = static fn (Closure $call): mixed => $call(new Workflow());

        (new Player($this->plan, $this->job->getJobId(), $this, self::of(...), dispatch(...), $serve))->play();
    }

    public function failed(): void
    {
        require_once base_path('Player.php');

        Player::note('failed', $this->plan['path'], Caller::now()->job->getJobId());
    }
}
