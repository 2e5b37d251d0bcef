<?php

declare(strict_types=1);

namespace Pogod\Laravel;

use DateInterval;
use DateTimeInterface;
use Illuminate\Queue\InteractsWithQueue;

/** For jobs and queued listeners: `return $this->postpone(30, hold: 'group');` */
trait Postpones
{
    use InteractsWithQueue;

    /**
     * Like release(), but uses up no try. See Postpone::job().
     *
     * @param ''|'group'|'queue' $hold what waits with the job
     */
    public function postpone(DateTimeInterface|DateInterval|int|float $seconds = 0, string $hold = ''): void
    {
        Postpone::job($this, $seconds, $hold);
    }
}
