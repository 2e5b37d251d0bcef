<?php

declare(strict_types=1);

namespace App;

use Illuminate\Bus\Batchable;
use Illuminate\Bus\Queueable;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Queue\InteractsWithQueue;

class Parcel implements ShouldQueue
{
    use Batchable;
    use InteractsWithQueue;
    use Queueable;

    public int $tries = 2;
    public $messageGroup = null; // as the trait of a newer Laravel has it

    public function __construct(public string $name)
    {
    }

    public function handle(): void
    {
        match (Story::isUpgraded() ? null : $this->name) {
            'released' => $this->release(Story::HOUR),
            'failed' => $this->fail('not yet'),
            'deleted' => $this->delete() ?? $this->fail('too late'),
            'killed' => posix_kill(getmypid(), 9),
            default => Story::note($this->name === 'released' ? "attempt {$this->attempts()}" : $this->name),
        };
    }

    /** As the callback of a batch. */
    public function __invoke(): void
    {
        Story::note($this->name);
    }
}
