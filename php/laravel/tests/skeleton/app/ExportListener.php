<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldQueue;
use Pogod\Handle;
use Pogod\Laravel\Reports;

/** Its event is a handle. */
final class ExportListener implements ShouldQueue
{
    use Reports;

    /** @return list<string> */
    public function tags(Handle $event): array
    {
        return [$event->tag()];
    }

    public function handle(Handle $event): void
    {
        $this->progress(1, 2);
        $this->result("heard $event");
    }
}
