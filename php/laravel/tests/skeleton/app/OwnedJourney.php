<?php

declare(strict_types=1);

namespace App;

use Illuminate\Bus\Batchable;
use Illuminate\Bus\Queueable;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Queue\SerializesModels;
use Pogod\Laravel\HasSteps;

/** Deletes its own model, and then sleeps. */
final class OwnedJourney implements ShouldQueue
{
    use Batchable;
    use HasSteps;
    use Queueable;
    use SerializesModels;

    public bool $deleteWhenMissingModels = true;
    public Owner $owner;

    public function __construct(int $owner)
    {
        $this->owner = Owner::findOrFail($owner);
    }

    public function handle(): void
    {
        $this->step('delete', $this->owner->delete(...));
        $this->sleep('grace', 0);
    }
}
