<?php

declare(strict_types=1);

namespace App\Compare\Jobs;

use App\Compare\Record;
use Illuminate\Contracts\Queue\Job;

/** For jobs that are pushed as "Class@method". They must delete themselves. */
final class Handler
{
    public function tidy(Job $job, mixed $data): void
    {
        Record::value('data', $data);
        $job->delete();
    }
}
