<?php

declare(strict_types=1);

use App\Story;
use Pogod\{Child, Job, Worker};

require __DIR__ . '/autoload.php';

Worker::run(fn (Job $job) => match ($job->payload) {
    'ready', 'of the stored client' => Story::note($job->payload),
    'sleeps', 'waits', 'fails' => Story::takeSteps($job, $job->payload),
    default => Story::runWorkflow($job, $job->payload, fn ($plan) => new Child('default', $plan), $job->result(...)),
});
