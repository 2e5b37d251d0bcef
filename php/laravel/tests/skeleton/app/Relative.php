<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldQueue;
use Pogod\Laravel\HasWorkflow;
use Pogod\Laravel\Queue\PogodQueue;
use Pogod\Laravel\Reports;
use Pogod\Tests\Children\Family;

/** A parent or a child of the table of their ends. */
final class Relative implements ShouldQueue
{
    use HasWorkflow;
    use Reports;

    public int $tries = 2;

    public function __construct(public string $name, public string $queue = 'default', public ?int $expires = null)
    {
    }

    /** Only a raw push can give a job an expiry. */
    public function queue(PogodQueue $queue): string
    {
        if ($this->expires === null) {
            return $queue->pushOn($this->queue, $this);
        }
        $payload = (fn (object $job): string => $this->createPayload($job, $job->queue))->call($queue, $this);

        return $queue->pushRaw($payload, $this->queue, ['expires' => $this->expires]);
    }

    public function handle(): void
    {
        require_once base_path('Family.php');
        $child = static fn (string $name, string $queue, ?int $expires): self => new self($name, $queue, $expires);

        $this->result(Family::handle($this->name, $this, $child));
    }
}
